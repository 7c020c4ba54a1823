// The features for one-time, persistent and resumed watches. Each command sets a watch or changes a watched node.
// ../watches.ts works out which events are then due, and ../events.ts checks them.

import * as fc from "fast-check"
import { listChildren, parentOf } from "../../../../src/model/zookeeper/data/tree.ts"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { oneOf, type StrictCommand, type StrictFeature } from "../../core/feature.ts"
import {
  anyPlace,
  anyRead,
  childOf,
  createPart,
  pickAnyPath,
  pickExistingPath,
  pickValidPath,
  rarely,
} from "../choices.ts"
import { ask, type StrictTreeRead } from "../operations.ts"
import { catchUp, read } from "../reads.ts"
import { persistentWatchRules, resumedWatchRules, watchRules } from "../rules/watches.ts"
import { anyClient, close, cut, ensureSession, inSession } from "../sessions.ts"
import {
  describeInSession,
  type StrictSession,
  type StrictZooKeeperState,
  treeOf,
  type ZooKeeperCapabilities,
} from "../state.ts"
import { addWatch, isPersistent } from "../watches.ts"
import { write } from "../writes.ts"
import { basics } from "./nodes.ts"

/** The read that sets a watch. With `isBlind`, it watches a node that does not exist yet. */
const watched = { f: anyRead, place: anyPlace, isBlind: rarely }

/** The write that follows: which client sends it, whether it goes to a child, and whether it deletes or sets. */
const changed = { writer: anyClient, isBelow: fc.boolean(), removes: fc.boolean() }

type Watched = { readonly f: StrictTreeRead["f"]; readonly place: number; readonly isBlind: boolean }

type Changed = { readonly writer: number; readonly isBelow: boolean; readonly removes: boolean }

/** A persistent watch is the only watch of its session, because releases differ in how the kinds combine. */
function* watch(
  state: StrictZooKeeperState,
  session: StrictSession,
  f: StrictTreeRead["f"],
  path: string,
): ExchangeSteps {
  if (!session.watches.some(isPersistent)) yield* read(state, session, { f, path, watch: true })
}

function* watchSome(
  state: StrictZooKeeperState,
  session: StrictSession,
  { f, place, isBlind }: Watched,
): ExchangeSteps<string> {
  const path = isBlind ? pickValidPath(treeOf(state), "create", place) : pickExistingPath(treeOf(state), place)
  yield* watch(state, session, isBlind && f === "get" ? "exists" : f, path)
  return path
}

/** Creates, sets or deletes a node or one of its children. */
function* change(state: StrictZooKeeperState, near: string, { writer, isBelow, removes }: Changed): ExchangeSteps {
  const tree = treeOf(state)
  const path = isBelow && tree.nodes[near] ? childOf(near, listChildren(tree, near)[0] ?? "x") : near
  let f: "create" | "delete" | "set" = "set"
  if (tree.nodes[path] === undefined) f = "create"
  else if (removes && path !== "/") f = "delete"
  yield* write(state, yield* ensureSession(state, writer), createPart(state, f, path))
}

export const watches: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "watches",
  rules: watchRules,
  commands: {
    watch: inSession(6, watched, watchSome),
    watchAndChange: inSession(6, { ...watched, ...changed }, function* (state, session, given) {
      const path = yield* watchSome(state, session, given)
      yield* change(state, path, given)
      yield* read(state, session, { f: given.f, path })
    }),
    watchAndDelete: inSession(2, { f: anyRead, place: anyPlace, writer: anyClient }, function* (state, session, given) {
      const path = pickValidPath(treeOf(state), "delete", given.place)
      yield* watch(state, session, given.f, path)
      yield* write(state, yield* ensureSession(state, given.writer), { f: "delete", path })
      yield* catchUp(state, session)
    }),
    watchTwoAndChangeBoth: inSession(1, { place: anyPlace, ...changed }, function* (state, session, given) {
      const paths = [pickAnyPath(given.place), pickExistingPath(treeOf(state), given.place)]
      for (const path of paths) yield* watch(state, session, "exists", path)
      for (const path of paths) yield* change(state, path, { ...given, isBelow: false })
      yield* catchUp(state, session)
    }),
    watchAndCloseTheOwner: inSession(
      1,
      { f: anyRead, place: anyPlace },
      function* (state, session, { client, f, place }) {
        const owner = (client + 1) % 3
        const path = pickValidPath(treeOf(state), "create", place)
        yield* write(state, yield* ensureSession(state, owner), {
          ...createPart(state, "create", path),
          ephemeral: true,
        })
        yield* watch(state, session, f, f === "children" ? parentOf(path) : path)
        yield* close(state, owner)
        yield* catchUp(state, session)
      },
    ),
    catchUp: inSession(2, {}, catchUp),
  },
  uses: [...basics, "multiWithSet", "multiWithCreateAnywhere"],
}

const persistentWatchCommand = (kind: "persistent" | "recursive"): StrictCommand<StrictZooKeeperState> =>
  inSession(4, { place: anyPlace, ...changed }, function* (state, session, given) {
    const path = session.watches[0]?.path ?? pickExistingPath(treeOf(state), given.place)
    if (session.watches.length === 0) {
      yield* catchUp(state, session)
      const rule =
        persistentWatchRules[kind === "recursive" ? "recursive-watches-see-descendants" : "persistent-watches-stay"]
      const request = { session: session.number, path, isRecursive: kind === "recursive" }
      yield* ask("addWatch", request, {
        says: describeInSession(session, `add a ${kind} watch on ${path}`),
        expect: [[rule, {}]],
        writes: true,
      })
      addWatch(state, session, { kind, path })
    }
    yield* change(state, path, given)
  })

export const persistentWatches: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "persistent-watches",
  rules: persistentWatchRules,
  commands: {
    watchPersistently: persistentWatchCommand("persistent"),
    watchRecursively: persistentWatchCommand("recursive"),
  },
  uses: [...basics, "catchUp", "multiWithSet"],
  lacks: (offer) => (offer.addWatch ? undefined : "addWatch"),
}

export const resumedWatches: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "resumed-watches",
  rules: resumedWatchRules,
  commands: {
    watchAndMove: inSession(
      6,
      { ...watched, ...changed, hop: oneOf(0, 1), isMissed: fc.boolean() },
      function* (state, session, given) {
        if (session.watches.some(isPersistent)) return
        const path = yield* watchSome(state, session, given)
        yield* cut(state, session, given.hop)
        // With `isMissed`, another client makes the change while the session is still disconnected.
        if (!given.isMissed) yield* ensureSession(state, given.client)
        yield* change(state, path, { ...given, writer: given.isMissed ? (given.client + 1) % 3 : given.writer })
        yield* catchUp(state, yield* ensureSession(state, given.client))
      },
    ),
  },
  uses: [...basics, "watch"],
  lacks: (offer) => (offer.setWatches ? undefined : "setWatches"),
}
