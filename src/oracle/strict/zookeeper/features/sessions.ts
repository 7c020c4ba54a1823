import { ephemeralsOf } from "../../../../model/zookeeper/data/tree.ts"
import type { Steps } from "../../core/exchange.ts"
import { type Feature, oneOf } from "../../core/feature.ts"
import { anyError } from "../../core/pattern.ts"
import { anyPlace, livePath } from "../choices.ts"
import { checkEvents } from "../events.ts"
import { ask } from "../operations.ts"
import { planOf } from "../plan.ts"
import { verify } from "../reads.ts"
import { sessionRules } from "../rules/sessions.ts"
import { close, cut, inSession, serverText, sessionOf } from "../sessions.ts"
import { by, newValue, now, type Offer, type Session, type State, treeOf } from "../state.ts"
import { commit } from "../watches.ts"
import { risingZxid, zxidIn } from "../writes.ts"
import { basics } from "./nodes.ts"

/** How many servers further a session resumes. */
const hop = oneOf<number>(0, 1, 2)

/** A server may refuse, or open a new session. */
function* resumeInVain(session: Session, server: number, hasPassword: boolean): Steps {
  const rule = sessionRules[hasPassword ? "closed-sessions-stay-closed" : "resume-needs-the-password"]
  const says = by(session, `resume on ${serverText(server)}${hasPassword ? "" : " with a wrong password"}`)
  const expect = [[rule, anyError("SessionExpired"), { sameSession: false }]] as const
  yield* ask("resumeInVain", { session: session.number, server, hasPassword }, { says, expect, writes: true })
}

function* pipeline(state: State, session: Session, { place }: { readonly place: number }): Steps {
  const path = livePath(treeOf(state), place)
  const values = [newValue(state), newValue(state), newValue(state)]
  const says = by(session, `without waiting, ${values.map((value) => `set ${path} to ${value}, get it`).join(", ")}`)
  const expect = [
    [sessionRules["pipelined-requests-run-in-order"], { values }],
    risingZxid(state, values.length),
  ] as const
  const answer = yield* ask("pipeline", { session: session.number, path, values }, { says, expect, writes: true })
  for (const value of values) {
    const { tree, changes } = planOf(state, session, [{ f: "set", path, value }])
    commit(state, { tree, changes, zxid: value === values.at(-1) ? zxidIn(state, answer) : undefined })
  }
  session.seen = now(state)
  yield* checkEvents(state, session)
}

/** A session with watches keeps its connection here, because a server may lack setWatches. */
export const sessions: Feature<State, Offer> = {
  name: "sessions",
  rules: sessionRules,
  commands: {
    cut: inSession(2, { hop }, function* (state, session, given) {
      if (session.watches.length === 0) yield* cut(state, session, given.hop)
    }),
    cutAndResume: inSession(2, { hop }, function* (state, session, given) {
      if (session.watches.length > 0) return
      yield* cut(state, session, given.hop)
      yield* sessionOf(state, given.client)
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
