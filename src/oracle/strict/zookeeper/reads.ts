import { listChildren } from "../../../model/zookeeper/data/tree.ts"
import type { DataTree } from "../../../model/zookeeper/state.ts"
import type { Steps } from "../core/exchange.ts"
import { anyError, atLeast, matches, type Pattern } from "../core/pattern.ts"
import type { Rule } from "../core/rule.ts"
import { checkEvents } from "./events.ts"
import { ask, type Expected, operationText, type Read, type Said } from "./operations.ts"
import { nodeRules } from "./rules/nodes.ts"
import { statRules } from "./rules/stat.ts"
import { learnStat, statExpectations } from "./stat.ts"
import { by, lastZxid, now, type Session, type State, treeOf } from "./state.ts"
import { addWatch } from "./watches.ts"

const usualRules = {
  get: nodeRules["get-returns-the-last-write"],
  exists: nodeRules["exists-finds-the-nodes"],
  children: nodeRules["children-are-listed"],
}

/** A read without a watch may lag behind the writes of other sessions. A read with a watch syncs first. */
export function* read(state: State, session: Session, operation: Read): Steps {
  if (operation.watch) yield* catchUp(state, session)
  if (session.seen === now(state)) yield* readCurrent(state, session, operation)
  else yield* readLagging(state, session, operation)
  yield* checkEvents(state, session)
}

/** Reads a node to see whether the last step has kept a rule. If not, the run ends. */
export function* verify(state: State, session: Session, path: string, rule: Rule): Steps {
  yield* catchUp(state, session)
  yield* readCurrent(state, session, { f: "get", path }, rule)
}

/** Syncs a session that may lag, and checks its events. */
export function* catchUp(state: State, session: Session): Steps {
  if (session.seen < now(state)) yield* sync(state, session)
  yield* checkEvents(state, session)
}

export function* sync(state: State, session: Session): Steps {
  const request = { session: session.number, operation: { f: "sync", path: "/" } } as const
  yield* ask("sync", request, { says: by(session, "sync"), expect: [[nodeRules["sync-catches-up"], {}]], writes: true })
  session.seen = now(state)
}

function* readCurrent(state: State, session: Session, operation: Read, verified?: Rule): Steps {
  if (state.isLost) return
  const { f, path, watch } = operation
  const shown = shownIn(treeOf(state), operation)
  const rule = verified ?? usualRules[f]
  const expect: readonly Expected[] =
    shown.error === undefined
      ? [[rule, shown], ...detailsOf(state, operation)]
      : [
          [rule, anyError("NoNode")],
          [nodeRules["errors-name-their-cause"], shown],
        ]
  const says = by(session, operationText(operation))
  const writes = verified !== undefined || watch === true
  const answer = yield* ask(f, { session: session.number, operation }, { says, expect, writes })
  learnStat(state, path, answer)
  if (!watch || answer.error !== undefined) return
  const nodeWatch = shown.exists === false ? "exists" : "data"
  addWatch(state, session, { kind: f === "children" ? f : nodeWatch, path })
}

function detailsOf(state: State, { f, path }: Read): readonly Expected[] {
  const tree = treeOf(state)
  const node = tree.nodes[path]
  if (node === undefined) return []
  const expect: Expected[] = [[statRules["answers-carry-the-newest-zxid"], { zxid: atLeast(lastZxid(state)) }]]
  if (f === "get" && !node.data)
    expect.push([nodeRules["null-data-differs-from-empty"], { isNull: node.data === null }])
  return [...expect, ...statExpectations(state, tree, path)]
}

/** The response shows one of the moments since the last one that the session has seen. */
function* readLagging(state: State, session: Session, operation: Read): Steps {
  if (state.isLost) return
  const allowed = state.log.slice(session.seen).map(({ tree }): Pattern<Said> => {
    const node = operation.f === "children" ? undefined : tree.nodes[operation.path]
    return { ...shownIn(tree, operation), ...(node && { version: node.version }) }
  })
  const isMissing = allowed.some(({ error }) => error !== undefined)
  const widened = allowed.map((one) => (one.error === undefined ? one : anyError("NoNode")))
  const expect: Expected[] = [[nodeRules["reads-never-go-back"], ...widened]]
  if (isMissing) expect.push([nodeRules["errors-name-their-cause"], ...allowed])
  const says = by(session, operationText(operation))
  const answer = yield* ask(operation.f, { session: session.number, operation }, { says, expect })
  session.seen += Math.max(
    0,
    widened.findIndex((one) => matches(one as Pattern, { ...answer })),
  )
}

function shownIn(tree: DataTree, { f, path }: Read): Pattern<Said> {
  const node = tree.nodes[path]
  if (f === "exists") return { exists: node !== undefined }
  if (node === undefined) return { error: "NoNode" }
  return f === "get" ? { value: String(node.data ?? "") } : { children: listChildren(tree, path) }
}
