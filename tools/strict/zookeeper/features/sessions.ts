// The feature `sessions`: a session survives a lost connection, cannot be resumed after its close or with a wrong
// password, and runs pipelined requests in order.

import { ephemeralsOf } from "../../../../src/model/zookeeper/data/tree.ts"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { oneOf, type StrictFeature } from "../../core/feature.ts"
import { anyError } from "../../core/pattern.ts"
import { anyPlace, pickExistingPath } from "../choices.ts"
import { checkEvents } from "../events.ts"
import { ask } from "../operations.ts"
import { planWrites } from "../plan.ts"
import { verify } from "../reads.ts"
import { sessionRules } from "../rules/sessions.ts"
import { close, cut, describeServer, ensureSession, inSession } from "../sessions.ts"
import {
  describeInSession,
  newValue,
  now,
  type StrictSession,
  type StrictZooKeeperState,
  treeOf,
  type ZooKeeperCapabilities,
} from "../state.ts"
import { commit } from "../watches.ts"
import { expectRisingZxid, zxidIn } from "../writes.ts"
import { basics } from "./nodes.ts"

/** After a cut, a session resumes on the server that is so many places further in the list. */
const hop = oneOf<number>(0, 1, 2)

/** Tries to resume a session that is closed, or with a wrong password. A server may refuse, or open a new session. */
function* resumeInVain(session: StrictSession, server: number, hasPassword: boolean): ExchangeSteps {
  const rule = sessionRules[hasPassword ? "closed-sessions-stay-closed" : "resume-needs-the-password"]
  const says = describeInSession(
    session,
    `resume on ${describeServer(server)}${hasPassword ? "" : " with a wrong password"}`,
  )
  const expect = [[rule, anyError("SessionExpired"), { sameSession: false }]] as const
  yield* ask("resumeInVain", { session: session.number, server, hasPassword }, { says, expect, writes: true })
}

function* pipeline(
  state: StrictZooKeeperState,
  session: StrictSession,
  { place }: { readonly place: number },
): ExchangeSteps {
  const path = pickExistingPath(treeOf(state), place)
  const values = [newValue(state), newValue(state), newValue(state)]
  const says = describeInSession(
    session,
    `without waiting, ${values.map((value) => `set ${path} to ${value}, get it`).join(", ")}`,
  )
  const expect = [
    [sessionRules["pipelined-requests-run-in-order"], { values }],
    expectRisingZxid(state, values.length),
  ] as const
  const response = yield* ask("pipeline", { session: session.number, path, values }, { says, expect, writes: true })
  // Each set adds a moment to the oracle's log. The response has only the zxid of the last one.
  for (const value of values) {
    const { tree, changes } = planWrites(state, session, [{ f: "set", path, value }])
    commit(state, { tree, changes, zxid: value === values.at(-1) ? zxidIn(state, response) : undefined })
  }
  session.seen = now(state)
  yield* checkEvents(state, session)
}

/** A session with watches keeps its connection here, because a server may lack setWatches. */
export const sessions: StrictFeature<StrictZooKeeperState, ZooKeeperCapabilities> = {
  name: "sessions",
  rules: sessionRules,
  commands: {
    cut: inSession(2, { hop }, function* (state, session, given) {
      if (session.watches.length === 0) yield* cut(state, session, given.hop)
    }),
    cutAndResume: inSession(2, { hop }, function* (state, session, given) {
      if (session.watches.length > 0) return
      yield* cut(state, session, given.hop)
      yield* ensureSession(state, given.client)
      const [path] = ephemeralsOf(treeOf(state), session.number)
      if (path !== undefined) yield* verify(state, session, path, sessionRules["ephemerals-outlive-connections"])
    }),
    // ZooKeeper closes the connection of a session before it looks at the password.
    resumeWithWrongPassword: inSession(1, { hop }, function* (state, session, given) {
      if (session.watches.length > 0) return
      yield* cut(state, session, given.hop)
      yield* resumeInVain(session, session.server, false)
    }),
    closeAndResume: inSession(1, { hop }, function* (state, session, given) {
      yield* close(state, given.client)
      yield* resumeInVain(session, (session.server + given.hop) % state.offer.servers, true)
    }),
    pipeline: inSession(2, { place: anyPlace }, pipeline),
  },
  uses: [...basics, "createEphemeral"],
}
