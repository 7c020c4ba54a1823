import { type Command, type Feature, oneOf } from "../../core/feature.ts"
import { anyPlace, childOf, livePath, partAt, pathFor, somePath, withVersion } from "../choices.ts"
import type { Part } from "../operations.ts"
import { planOf } from "../plan.ts"
import { verify } from "../reads.ts"
import { multiRules } from "../rules/multi.ts"
import { inSession } from "../sessions.ts"
import { type Offer, type Session, type State, treeOf } from "../state.ts"
import { write } from "../writes.ts"
import { basics } from "./nodes.ts"

const kinds = ["create", "set", "delete", "check", "sequential", "ephemeral"] as const

type Kind = (typeof kinds)[number] | "none"

const anyKind = oneOf<Kind>("none", ...kinds, "create", "set")

/** A part that succeeds after the earlier ones, if it can. It never names a new sequential node, whose number is unknown. */
function nextPart(
  state: State,
  session: Session,
  earlier: readonly Part[],
  kind: Kind,
  place: number,
): readonly Part[] {
  const { tree } = planOf(
    state,
    session,
    earlier.filter(({ sequential }) => !sequential),
  )
  if (kind === "none") return []
  if (kind === "sequential")
    return [{ ...partAt(state, "create", childOf(livePath(tree, place), "s-")), sequential: true }]
  if (kind === "ephemeral") return [{ ...partAt(state, "create", pathFor(tree, "create", place)), ephemeral: true }]
  const part = partAt(state, kind, pathFor(tree, kind, place))
  return [kind === "check" ? withVersion(tree, part, 0) : part]
}

/** Sends a multi with up to three parts, and reads one of its nodes. `middle` makes the second part. */
function multiOf(
  weight: number,
  middle: (state: State, session: Session, earlier: readonly Part[], place: number) => readonly Part[],
): Command<State> {
  const takes = { first: anyKind, last: anyKind, firstPlace: anyPlace, middlePlace: anyPlace, lastPlace: anyPlace }
  return inSession(weight, takes, function* (state, session, given) {
    const operations = [...nextPart(state, session, [], given.first, given.firstPlace)]
    operations.push(...middle(state, session, operations, given.middlePlace))
    operations.push(...nextPart(state, session, operations, given.last, given.lastPlace))
    const { done, error } = yield* write(state, session, { f: "multi", operations })
    const path = done.findLast(({ f }) => f !== "check")?.path
    const rule = multiRules[error === undefined ? "multi-applies-every-part" : "failed-multi-changes-nothing"]
    if (path !== undefined) yield* verify(state, session, path, rule)
  })
}

const blind = (f: Part["f"]): Command<State> => multiOf(1, (state, _, __, place) => [partAt(state, f, somePath(place))])

export const multi: Feature<State, Offer> = {
  name: "multi",
  rules: multiRules,
  commands: {
    multiWithCreate: multiOf(3, (state, session, earlier, place) => nextPart(state, session, earlier, "create", place)),
    multiWithSet: multiOf(3, (state, session, earlier, place) => nextPart(state, session, earlier, "set", place)),
    multiWithCreateAnywhere: blind("create"),
    multiWithSetAnywhere: blind("set"),
    multiWithDeleteAnywhere: blind("delete"),
    multiWithCheckAnywhere: multiOf(2, (_, __, ___, place) => [{ f: "check", path: somePath(place), version: 0 }]),
    multiWithWrongCheck: multiOf(1, (state, _, __, place) => [
      withVersion(treeOf(state), { f: "check", path: livePath(treeOf(state), place) }, 1),
    ]),
  },
  uses: basics,
}
