import { type Command, type Feature, oneOf } from "../../core/feature.ts"
import { anyError } from "../../core/pattern.ts"
import { anyPlace, anyRead, livePath, partAt, pathFor, rarely, somePath, withVersion } from "../choices.ts"
import { ask, operationText, type Part } from "../operations.ts"
import { read, verify } from "../reads.ts"
import { nodeRules } from "../rules/nodes.ts"
import { create2Rules, statRules } from "../rules/stat.ts"
import { inSession, sessionOf } from "../sessions.ts"
import { by, newValue, type Offer, type State, treeOf } from "../state.ts"
import { write } from "../writes.ts"

const validWrite = (weight: number, f: Part["f"]): Command<State> =>
  inSession(weight, { place: anyPlace }, (state, session, { place }) =>
    write(state, session, partAt(state, f, pathFor(treeOf(state), f, place))),
  )

/** Mostly refused. */
const blindWrite = (f: Part["f"]): Command<State> =>
  inSession(2, { place: anyPlace }, (state, session, { place }) =>
    write(state, session, partAt(state, f, somePath(place))),
  )

const writeAndGet = (dataFrom: (value: string) => string | null): Command<State> =>
  inSession(1, { f: oneOf("create", "set"), place: anyPlace }, function* (state, session, { f, place }) {
    const path = pathFor(treeOf(state), f, place)
    yield* write(state, session, { f, path, value: dataFrom(newValue(state)) })
    yield* read(state, session, { f: "get", path })
  })

const badPaths = { dot: "/.", empty: "//c", control: "/c\u0001" }

export const nodes: Feature<State, Offer> = {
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
      read(state, session, { f, path: isBlind ? somePath(place) : livePath(treeOf(state), place) }),
    ),
    setAndSyncElsewhere: inSession(1, { place: anyPlace }, function* (state, session, { client, place }) {
      const other = yield* sessionOf(state, (client + 1) % 3)
      const path = livePath(treeOf(state), place)
      yield* read(state, other, { f: "get", path })
      yield* write(state, session, partAt(state, "set", path))
      yield* verify(state, other, path, nodeRules["sync-catches-up"])
    }),
    writeEmptyData: writeAndGet(() => ""),
    writeNullData: writeAndGet(() => null),
    writeOddBytes: writeAndGet((value) => `${value}\u0000é`),
    writeLargeData: writeAndGet((value) => value.padEnd(100_000, ".")),
    createBadPath: inSession(1, { flaw: oneOf("dot", "empty", "control") }, function* (state, session, { flaw }) {
      const operation = partAt(state, "create", badPaths[flaw])
      const expect = [
        [nodeRules["bad-paths-are-refused"], anyError(flaw === "empty" ? "NoNode" : "BadArguments")],
      ] as const
      const says = by(session, operationText(operation))
      yield* ask("create", { session: session.number, operation }, { says, expect, writes: true })
    }),
  },
}

/** The commands that give the other features something to work on. */
export const basics = ["create", "set", "delete", "read"]

const versionedWrite = (weight: number, offsets: readonly number[]): Command<State> =>
  inSession(
    weight,
    { f: oneOf("set", "delete"), place: anyPlace, offset: oneOf(...offsets) },
    (state, session, { f, place, offset }) => {
      const tree = treeOf(state)
      return write(state, session, withVersion(tree, partAt(state, f, pathFor(tree, f, place)), offset))
    },
  )

export const stat: Feature<State, Offer> = {
  name: "stat",
  rules: statRules,
  commands: { writeAtVersion: versionedWrite(3, [0]), writeAtWrongVersion: versionedWrite(2, [1, -1]) },
  uses: [...basics, "writeOddBytes", "close"],
}

/** The `age` of a call chooses between create and create2. */
export const create2: Feature<State, Offer> = {
  name: "create2",
  rules: create2Rules,
  commands: {},
  uses: [...basics, "createAnywhere"],
  lacks: (offer) => (offer.create2 ? undefined : "create2"),
}
