// The features for ephemeral and sequential nodes. The commands only choose the writes, and ../writes.ts checks them.

import { oneOf, type StrictFeature } from "../../core/feature.ts"
import { anyPlace, childOf, createPart, pickExistingPath, pickValidPath, rarely } from "../choices.ts"
import { verify } from "../reads.ts"
import { ephemeralRules, sequenceRules } from "../rules/nodes.ts"
import { close, ensureSession, inSession } from "../sessions.ts"
import { type StrictZooKeeperState, treeOf, type ZooKeeperCapabilities } from "../state.ts"
import { write } from "../writes.ts"
import { basics } from "./nodes.ts"

export const ephemeral: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "ephemeral",
  rules: ephemeralRules,
  commands: {
    createEphemeral: inSession(5, { place: anyPlace }, (state, session, { place }) =>
      write(state, session, {
        ...createPart(state, "create", pickValidPath(treeOf(state), "create", place)),
        ephemeral: true,
      }),
    ),
    createBelowEphemeral: inSession(1, {}, function* (state, session) {
      const [parent] = Object.entries(treeOf(state).nodes).find(([, node]) => node.ephemeralOwner !== null) ?? []
      if (parent !== undefined) yield* write(state, session, createPart(state, "create", childOf(parent, "x")))
    }),
    close: inSession(3, { place: anyPlace }, function* (state, _, { client, place }) {
      // The next of the three clients reads what the close has left. `verify` syncs its session, and expects the node as the
      // newest tree has it.
      const other = yield* ensureSession(state, (client + 1) % 3)
      for (const path of yield* close(state, client))
        yield* verify(state, other, path, ephemeralRules["close-removes-ephemerals"])
      yield* verify(state, other, pickExistingPath(treeOf(state), place), ephemeralRules["close-keeps-other-nodes"])
    }),
  },
  uses: basics,
}

export const sequential: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "sequential",
  rules: sequenceRules,
  commands: {
    createSequential: inSession(
      6,
      { place: oneOf<number>(0, 0, 1, 2), ephemeral: rarely },
      (state, session, { place, ephemeral }) => {
        // With `place` 0, which half of the calls have, the parent is the root.
        const path = childOf(place === 0 ? "/" : pickExistingPath(treeOf(state), place - 1), "s-")
        return write(state, session, { ...createPart(state, "create", path), sequential: true, ephemeral })
      },
    ),
  },
  uses: basics,
}
