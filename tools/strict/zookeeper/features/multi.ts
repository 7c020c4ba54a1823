// The feature `multi`: transactions of up to three writes, of which the middle one may fail. A read afterwards checks
// that all of them took effect, or none.

import { oneOf, type StrictCommand, type StrictFeature } from "../../core/feature.ts"
import { anyPlace, childOf, createPart, pickAnyPath, pickExistingPath, pickValidPath, withVersion } from "../choices.ts"
import type { StrictWritePart } from "../operations.ts"
import { planWrites } from "../plan.ts"
import { verify } from "../reads.ts"
import { multiRules } from "../rules/multi.ts"
import { inSession } from "../sessions.ts"
import { type StrictSession, type StrictZooKeeperState, treeOf, type ZooKeeperCapabilities } from "../state.ts"
import { write } from "../writes.ts"
import { basics } from "./nodes.ts"

const kinds = ["create", "set", "delete", "check", "sequential", "ephemeral"] as const

type Kind = (typeof kinds)[number] | "none"

const anyKind = oneOf<Kind>("none", ...kinds, "create", "set")

/** A part that succeeds after the earlier ones, if it can. It never names a new sequential node, whose number is unknown. */
function nextPart(
  state: StrictZooKeeperState,
  session: StrictSession,
  earlier: readonly StrictWritePart[],
  kind: Kind,
  place: number,
): readonly StrictWritePart[] {
  const { tree } = planWrites(
    state,
    session,
    earlier.filter(({ sequential }) => !sequential),
  )
  if (kind === "none") return []
  if (kind === "sequential")
    return [{ ...createPart(state, "create", childOf(pickExistingPath(tree, place), "s-")), sequential: true }]
  if (kind === "ephemeral")
    return [{ ...createPart(state, "create", pickValidPath(tree, "create", place)), ephemeral: true }]
  const part = createPart(state, kind, pickValidPath(tree, kind, place))
  // `withVersion` requires the version of the node plus a number, so 0 gives the right version, and 1 a wrong one.
  return [kind === "check" ? withVersion(tree, part, 0) : part]
}

/** Sends a multi with up to three parts, and reads one of its nodes. `middle` makes the second part. */
function multiCommand(
  weight: number,
  middle: (
    state: StrictZooKeeperState,
    session: StrictSession,
    earlier: readonly StrictWritePart[],
    place: number,
  ) => readonly StrictWritePart[],
): StrictCommand<StrictZooKeeperState> {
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

const blind = (f: StrictWritePart["f"]): StrictCommand<StrictZooKeeperState> =>
  multiCommand(1, (state, _, __, place) => [createPart(state, f, pickAnyPath(place))])

export const multi: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "multi",
  rules: multiRules,
  commands: {
    multiWithCreate: multiCommand(3, (state, session, earlier, place) =>
      nextPart(state, session, earlier, "create", place),
    ),
    multiWithSet: multiCommand(3, (state, session, earlier, place) => nextPart(state, session, earlier, "set", place)),
    multiWithCreateAnywhere: blind("create"),
    multiWithSetAnywhere: blind("set"),
    multiWithDeleteAnywhere: blind("delete"),
    multiWithCheckAnywhere: multiCommand(2, (_, __, ___, place) => [
      { f: "check", path: pickAnyPath(place), version: 0 },
    ]),
    multiWithWrongCheck: multiCommand(1, (state, _, __, place) => [
      withVersion(treeOf(state), { f: "check", path: pickExistingPath(treeOf(state), place) }, 1),
    ]),
  },
  uses: basics,
}
