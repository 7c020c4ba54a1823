// Sends reads for the ZooKeeper oracle, and checks their responses. A session's server may lag behind the writes of
// other sessions. So a read may show any tree since the last that the session has seen, and must be exact only when
// that is the newest, as after a sync or its own write.

import { listChildren } from "../../../src/model/zookeeper/data/tree.ts"
import type { DataTree } from "../../../src/model/zookeeper/state.ts"
import type { ExchangeSteps } from "../core/exchange.ts"
import { anyError, atLeast, matches, type ResponsePattern } from "../core/pattern.ts"
import type { StrictRule } from "../core/rule.ts"
import { checkEvents } from "./events.ts"
import {
  ask,
  describeOperation,
  type StrictTreeRead,
  type StrictTreeResponse,
  type TreeExpectation,
} from "./operations.ts"
import { nodeRules } from "./rules/nodes.ts"
import { statRules } from "./rules/stat.ts"
import { expectStat, learnStat } from "./stat.ts"
import { describeInSession, lastZxid, now, type StrictSession, type StrictZooKeeperState, treeOf } from "./state.ts"
import { addWatch } from "./watches.ts"

const usualRules = {
  get: nodeRules["get-returns-the-last-write"],
  exists: nodeRules["exists-finds-the-nodes"],
  children: nodeRules["children-are-listed"],
}

/** A read without a watch may lag behind the writes of other sessions. A read with a watch syncs first. */
export function* read(state: StrictZooKeeperState, session: StrictSession, operation: StrictTreeRead): ExchangeSteps {
  if (operation.watch) yield* catchUp(state, session)
  if (session.seen === now(state)) yield* readCurrent(state, session, operation)
  else yield* readLagging(state, session, operation)
  yield* checkEvents(state, session)
}

/** Reads a node to see whether the last step has kept a rule. If not, the run ends. */
export function* verify(
  state: StrictZooKeeperState,
  session: StrictSession,
  path: string,
  rule: StrictRule,
): ExchangeSteps {
  yield* catchUp(state, session)
  yield* readCurrent(state, session, { f: "get", path }, rule)
}

/** Syncs a session that may lag, and checks its events. */
export function* catchUp(state: StrictZooKeeperState, session: StrictSession): ExchangeSteps {
  if (session.seen < now(state)) yield* sync(state, session)
  yield* checkEvents(state, session)
}

export function* sync(state: StrictZooKeeperState, session: StrictSession): ExchangeSteps {
  const request = { session: session.number, operation: { f: "sync", path: "/" } } as const
  yield* ask("sync", request, {
    says: describeInSession(session, "sync"),
    expect: [[nodeRules["sync-catches-up"], {}]],
    writes: true,
  })
  session.seen = now(state)
}

function* readCurrent(
  state: StrictZooKeeperState,
  session: StrictSession,
  operation: StrictTreeRead,
  verified?: StrictRule,
): ExchangeSteps {
  if (state.isLost) return
  const { f, path, watch } = operation
  const shown = predictRead(treeOf(state), operation)
  const rule = verified ?? usualRules[f]
  const expect: readonly TreeExpectation[] =
    shown.error === undefined
      ? [[rule, shown], ...expectDetails(state, operation)]
      : [
          [rule, anyError("NoNode")],
          [nodeRules["errors-name-their-cause"], shown],
        ]
  const says = describeInSession(session, describeOperation(operation))
  const writes = verified !== undefined || watch === true
  const response = yield* ask(f, { session: session.number, operation }, { says, expect, writes })
  learnStat(state, path, response)
  if (!watch || response.error !== undefined) return
  const nodeWatch = shown.exists === false ? "exists" : "data"
  addWatch(state, session, { kind: f === "children" ? f : nodeWatch, path })
}

function expectDetails(state: StrictZooKeeperState, { f, path }: StrictTreeRead): readonly TreeExpectation[] {
  const tree = treeOf(state)
  const node = tree.nodes[path]
  if (node === undefined) return []
  const expect: TreeExpectation[] = [[statRules["answers-carry-the-newest-zxid"], { zxid: atLeast(lastZxid(state)) }]]
  if (f === "get" && !node.data)
    expect.push([nodeRules["null-data-differs-from-empty"], { isNull: node.data === null }])
  return [...expect, ...expectStat(state, tree, path)]
}

/** The response shows one of the moments since the last one that the session has seen. */
function* readLagging(state: StrictZooKeeperState, session: StrictSession, operation: StrictTreeRead): ExchangeSteps {
  if (state.isLost) return
  const allowed = state.log.slice(session.seen).map(({ tree }): ResponsePattern<StrictTreeResponse> => {
    const node = operation.f === "children" ? undefined : tree.nodes[operation.path]
    return { ...predictRead(tree, operation), ...(node && { version: node.version }) }
  })
  const isMissing = allowed.some(({ error }) => error !== undefined)
  // `allowed` has the response for each of those moments. The guarantee accepts any error for a missing node, and only the
  // convention needs NoNode.
  const widened = allowed.map((one) => (one.error === undefined ? one : anyError("NoNode")))
  const expect: TreeExpectation[] = [[nodeRules["reads-never-go-back"], ...widened]]
  if (isMissing) expect.push([nodeRules["errors-name-their-cause"], ...allowed])
  const says = describeInSession(session, describeOperation(operation))
  const response = yield* ask(operation.f, { session: session.number, operation }, { says, expect })
  // The session has now seen at least the earliest moment that matches the response.
  session.seen += Math.max(
    0,
    widened.findIndex((one) => matches(one as ResponsePattern, { ...response })),
  )
}

function predictRead(tree: DataTree, { f, path }: StrictTreeRead): ResponsePattern<StrictTreeResponse> {
  const node = tree.nodes[path]
  if (f === "exists") return { exists: node !== undefined }
  if (node === undefined) return { error: "NoNode" }
  return f === "get" ? { value: String(node.data ?? "") } : { children: listChildren(tree, path) }
}
