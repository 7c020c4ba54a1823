import * as fc from "fast-check"
import { listChildren, parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { Steps } from "../../core/exchange.ts"
import { type Command, type Feature, oneOf } from "../../core/feature.ts"
import { anyPlace, anyRead, childOf, livePath, partAt, pathFor, rarely, somePath } from "../choices.ts"
import { ask, type Read } from "../operations.ts"
import { catchUp, read } from "../reads.ts"
import { persistentWatchRules, resumedWatchRules, watchRules } from "../rules/watches.ts"
import { anyClient, close, cut, inSession, sessionOf } from "../sessions.ts"
import { by, type Offer, type Session, type State, treeOf } from "../state.ts"
import { addWatch, isLasting } from "../watches.ts"
import { write } from "../writes.ts"
import { basics } from "./nodes.ts"

const watched = { f: anyRead, place: anyPlace, isBlind: rarely }

const changed = { writer: anyClient, isBelow: fc.boolean(), removes: fc.boolean() }

type Watched = { readonly f: Read["f"]; readonly place: number; readonly isBlind: boolean }

type Changed = { readonly writer: number; readonly isBelow: boolean; readonly removes: boolean }

/** A persistent watch is the only watch of its session, because releases differ in how the kinds combine. */
function* watch(state: State, session: Session, f: Read["f"], path: string): Steps {
  if (!session.watches.some(isLasting)) yield* read(state, session, { f, path, watch: true })
}

function* watchSome(state: State, session: Session, { f, place, isBlind }: Watched): Steps<string> {
  const path = isBlind ? pathFor(treeOf(state), "create", place) : livePath(treeOf(state), place)
  yield* watch(state, session, isBlind && f === "get" ? "exists" : f, path)
  return path
}

/** Creates, sets or deletes a node or one of its children. */
function* change(state: State, near: string, { writer, isBelow, removes }: Changed): Steps {
  const tree = treeOf(state)
  const path = isBelow && tree.nodes[near] ? childOf(near, listChildren(tree, near)[0] ?? "x") : near
  let f: "create" | "delete" | "set" = "set"
  if (tree.nodes[path] === undefined) f = "create"
  else if (removes && path !== "/") f = "delete"
  yield* write(state, yield* sessionOf(state, writer), partAt(state, f, path))
}

export const watches: Feature<State, Offer> = {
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
      const path = pathFor(treeOf(state), "delete", given.place)
      yield* watch(state, session, given.f, path)
      yield* write(state, yield* sessionOf(state, given.writer), { f: "delete", path })
      yield* catchUp(state, session)
    }),
    watchTwoAndChangeBoth: inSession(1, { place: anyPlace, ...changed }, function* (state, session, given) {
      const paths = [somePath(given.place), livePath(treeOf(state), given.place)]
      for (const path of paths) yield* watch(state, session, "exists", path)
      for (const path of paths) yield* change(state, path, { ...given, isBelow: false })
      yield* catchUp(state, session)
    }),
    watchAndCloseTheOwner: inSession(
      1,
      { f: anyRead, place: anyPlace },
      function* (state, session, { client, f, place }) {
        const owner = (client + 1) % 3
        const path = pathFor(treeOf(state), "create", place)
        yield* write(state, yield* sessionOf(state, owner), { ...partAt(state, "create", path), ephemeral: true })
        yield* watch(state, session, f, f === "children" ? parentOf(path) : path)
        yield* close(state, owner)
        yield* catchUp(state, session)
      },
    ),
    catchUp: inSession(2, {}, catchUp),
  },
  uses: [...basics, "multiWithSet", "multiWithCreateAnywhere"],
}

const lastingWatch = (kind: "persistent" | "recursive"): Command<State> =>
  inSession(4, { place: anyPlace, ...changed }, function* (state, session, given) {
    const path = session.watches[0]?.path ?? livePath(treeOf(state), given.place)
    if (session.watches.length === 0) {
      yield* catchUp(state, session)
      const rule =
        persistentWatchRules[kind === "recursive" ? "recursive-watches-see-descendants" : "persistent-watches-stay"]
      const request = { session: session.number, path, isRecursive: kind === "recursive" }
      yield* ask("addWatch", request, {
        says: by(session, `add a ${kind} watch on ${path}`),
        expect: [[rule, {}]],
        writes: true,
      })
      addWatch(state, session, { kind, path })
    }
    yield* change(state, path, given)
  })

export const persistentWatches: Feature<State, Offer> = {
  name: "persistent-watches",
  rules: persistentWatchRules,
  commands: { watchPersistently: lastingWatch("persistent"), watchRecursively: lastingWatch("recursive") },
  uses: [...basics, "catchUp", "multiWithSet"],
  lacks: (offer) => (offer.addWatch ? undefined : "addWatch"),
}

export const resumedWatches: Feature<State, Offer> = {
  name: "resumed-watches",
  rules: resumedWatchRules,
  commands: {
    watchAndMove: inSession(
      6,
      { ...watched, ...changed, hop: oneOf(0, 1), isMissed: fc.boolean() },
      function* (state, session, given) {
        if (session.watches.some(isLasting)) return
        const path = yield* watchSome(state, session, given)
        yield* cut(state, session, given.hop)
        if (!given.isMissed) yield* sessionOf(state, given.client)
        yield* change(state, path, { ...given, writer: given.isMissed ? (given.client + 1) % 3 : given.writer })
        yield* catchUp(state, yield* sessionOf(state, given.client))
      },
    ),
  },
  uses: [...basics, "watch"],
  lacks: (offer) => (offer.setWatches ? undefined : "setWatches"),
}
