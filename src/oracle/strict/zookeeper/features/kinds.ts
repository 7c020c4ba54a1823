import { type Feature, oneOf } from "../../core/feature.ts"
import { anyPlace, childOf, livePath, partAt, pathFor, rarely } from "../choices.ts"
import { verify } from "../reads.ts"
import { ephemeralRules, sequenceRules } from "../rules/nodes.ts"
import { close, inSession, sessionOf } from "../sessions.ts"
import { type Offer, type State, treeOf } from "../state.ts"
import { write } from "../writes.ts"
import { basics } from "./nodes.ts"

export const ephemeral: Feature<State, Offer> = {
  name: "ephemeral",
  rules: ephemeralRules,
  commands: {
    createEphemeral: inSession(5, { place: anyPlace }, (state, session, { place }) =>
      write(state, session, { ...partAt(state, "create", pathFor(treeOf(state), "create", place)), ephemeral: true }),
    ),
    createBelowEphemeral: inSession(1, {}, function* (state, session) {
      const [parent] = Object.entries(treeOf(state).nodes).find(([, node]) => node.ephemeralOwner !== null) ?? []
      if (parent !== undefined) yield* write(state, session, partAt(state, "create", childOf(parent, "x")))
    }),
    close: inSession(3, { place: anyPlace }, function* (state, _, { client, place }) {
      const other = yield* sessionOf(state, (client + 1) % 3)
      for (const path of yield* close(state, client))
        yield* verify(state, other, path, ephemeralRules["close-removes-ephemerals"])
      yield* verify(state, other, livePath(treeOf(state), place), ephemeralRules["close-keeps-other-nodes"])
    }),
  },
  uses: basics,
}

export const sequential: Feature<State, Offer> = {
  name: "sequential",
  rules: sequenceRules,
  commands: {
    createSequential: inSession(
      6,
      { place: oneOf<number>(0, 0, 1, 2), ephemeral: rarely },
      (state, session, { place, ephemeral }) => {
        const path = childOf(place === 0 ? "/" : livePath(treeOf(state), place - 1), "s-")
        return write(state, session, { ...partAt(state, "create", path), sequential: true, ephemeral })
      },
    ),
  },
  uses: basics,
}
