// The basic features of the ZooKeeper oracle: plain reads and writes, versions and stats, and create2. The commands
// only choose the requests. ../reads.ts and ../writes.ts know what the responses must be.

import { oneOf, type StrictCommand, type StrictFeature } from "../../core/feature.ts"
import { anyError } from "../../core/pattern.ts"
import {
  anyPlace,
  anyRead,
  createPart,
  pickAnyPath,
  pickExistingPath,
  pickValidPath,
  rarely,
  withVersion,
} from "../choices.ts"
import { ask, describeOperation, type StrictWritePart } from "../operations.ts"
import { read, verify } from "../reads.ts"
import { nodeRules } from "../rules/nodes.ts"
import { create2Rules, statRules } from "../rules/stat.ts"
import { ensureSession, inSession } from "../sessions.ts"
import { describeInSession, newValue, type StrictZooKeeperState, treeOf, type ZooKeeperCapabilities } from "../state.ts"
import { write } from "../writes.ts"

const validWrite = (weight: number, f: StrictWritePart["f"]): StrictCommand<StrictZooKeeperState> =>
  inSession(weight, { place: anyPlace }, (state, session, { place }) =>
    write(state, session, createPart(state, f, pickValidPath(treeOf(state), f, place))),
  )

/** A write to any path, which the server mostly refuses. */
const blindWrite = (f: StrictWritePart["f"]): StrictCommand<StrictZooKeeperState> =>
  inSession(2, { place: anyPlace }, (state, session, { place }) =>
    write(state, session, createPart(state, f, pickAnyPath(place))),
  )

const writeAndGet = (dataFrom: (value: string) => string | null): StrictCommand<StrictZooKeeperState> =>
  inSession(1, { f: oneOf("create", "set"), place: anyPlace }, function* (state, session, { f, place }) {
    const path = pickValidPath(treeOf(state), f, place)
    yield* write(state, session, { f, path, value: dataFrom(newValue(state)) })
    yield* read(state, session, { f: "get", path })
  })

const badPaths = { dot: "/.", empty: "//c", control: "/c\u0001" }

export const nodes: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "nodes",
  rules: nodeRules,
  commands: {
    create: validWrite(5, "create"),
    set: validWrite(3, "set"),
    delete: validWrite(2, "delete"),
    createAnywhere: blindWrite("create"),
    setAnywhere: blindWrite("set"),
    deleteAnywhere: blindWrite("delete"),
    read: inSession(6, { f: anyRead, place: anyPlace, isBlind: rarely }, (state, session, { f, place, isBlind }) =>
      read(state, session, { f, path: isBlind ? pickAnyPath(place) : pickExistingPath(treeOf(state), place) }),
    ),
    setAndSyncElsewhere: inSession(1, { place: anyPlace }, function* (state, session, { client, place }) {
      const other = yield* ensureSession(state, (client + 1) % 3)
      const path = pickExistingPath(treeOf(state), place)
      yield* read(state, other, { f: "get", path })
      yield* write(state, session, createPart(state, "set", path))
      yield* verify(state, other, path, nodeRules["sync-catches-up"])
    }),
    writeEmptyData: writeAndGet(() => ""),
    writeNullData: writeAndGet(() => null),
    writeOddBytes: writeAndGet((value) => `${value}\u0000é`),
    writeLargeData: writeAndGet((value) => value.padEnd(100_000, ".")),
    createBadPath: inSession(1, { flaw: oneOf("dot", "empty", "control") }, function* (state, session, { flaw }) {
      const operation = createPart(state, "create", badPaths[flaw])
      const expect = [
        [nodeRules["bad-paths-are-refused"], anyError(flaw === "empty" ? "NoNode" : "BadArguments")],
      ] as const
      const says = describeInSession(session, describeOperation(operation))
      yield* ask("create", { session: session.number, operation }, { says, expect, writes: true })
    }),
  },
}

/** The commands that give the other features something to work on. */
export const basics = ["create", "set", "delete", "read"]

/** A set or a delete that requires the version of its node plus one of `offsets`, so only 0 gives the right version. */
const versionedWrite = (weight: number, offsets: readonly number[]): StrictCommand<StrictZooKeeperState> =>
  inSession(
    weight,
    { f: oneOf("set", "delete"), place: anyPlace, offset: oneOf(...offsets) },
    (state, session, { f, place, offset }) => {
      const tree = treeOf(state)
      return write(state, session, withVersion(tree, createPart(state, f, pickValidPath(tree, f, place)), offset))
    },
  )

export const stat: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "stat",
  rules: statRules,
  commands: { writeAtVersion: versionedWrite(3, [0]), writeAtWrongVersion: versionedWrite(2, [1, -1]) },
  uses: [...basics, "writeOddBytes", "close"],
}

/** This feature has no command of its own. The `age` of a call chooses between the requests create and create2. */
export const create2: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "create2",
  rules: create2Rules,
  commands: {},
  uses: [...basics, "createAnywhere"],
  lacks: (offer) => (offer.create2 ? undefined : "create2"),
}
