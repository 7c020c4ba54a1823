import { setTimeout as sleep } from "node:timers/promises"
import type { Answer } from "../../../../oracle/strict/core/exchange.ts"
import type { Fetched } from "../../../../oracle/strict/kafka/operations/logs.ts"
import { invariant } from "../../../../support/errors.ts"
import type { Calls } from "../calls.ts"
import type { Link } from "../link.ts"
import { fetchOne, refuseThrottled, requestFor, resultIn, versionsFor } from "./fetch.ts"

/** Milliseconds that a fetch is ahead of the next request, so that it most likely waits at the broker. */
const headStart = 20

const channel = "waiting"
/** A fetch that took this share of its maximum wait has waited in full. Timers are not exact. */
const fullWaitShare = 0.95

export function waitingCalls(link: Link): Calls<"startFetch" | "awaitFetch"> {
  let open: { readonly answer: Promise<Answer<Fetched>>; readonly start: number; readonly wait: number } | undefined
  return {
    async startFetch(fetch) {
      await link.connection(link.leader(fetch.partition), channel)
      open = { start: performance.now(), wait: fetch.wait, answer: fetchOne(link, fetch, channel) }
      // The run may end before it reads the response.
      open.answer.catch(() => {})
      await sleep(headStart)
      return {}
    },

    async awaitFetch() {
      invariant(open !== undefined, "no fetch was started")
      const { answer, start, wait } = open
      const isTelling = performance.now() - start < wait / 4
      const { error, records = [] } = await answer
      if (error !== undefined) return { error }
      return isTelling ? { records, waitedInFull: performance.now() - start >= fullWaitShare * wait } : {}
    },
  }
}

export function sessionCalls(link: Link): Calls<"fetchInSession"> {
  let sessionId = 0
  return {
    async fetchInSession({ epoch, ...position }) {
      const fetch = { ...position, isolation: "read_uncommitted", minVersion: 7 } as const
      const leader = link.leader(fetch.partition)
      const sending = versionsFor(link, fetch)
      const request = { ...requestFor(link, epoch === 0 ? [fetch] : [], fetch), sessionEpoch: epoch }
      const answer = await link.call(leader, "Fetch", { ...request, sessionId: epoch === 0 ? 0 : sessionId }, sending)
      const hasSession = answer.sessionId !== 0
      if (epoch === 0 && hasSession) {
        sessionId = answer.sessionId
        const closing = { sessionId, sessionEpoch: -1 }
        link.cleanups.push(() => link.call(leader, "Fetch", closing, { isAside: true }))
      }
      refuseThrottled(link, answer, link.version("Fetch", sending))
      // A response in a session leaves out the partitions that have no news.
      const hasNews = answer.responses.some(({ partitions }) => partitions.length > 0)
      if (answer.errorCode === 0 && !hasNews) return { hasSession, records: [] }
      const { error, records = [] } = resultIn(link, answer, fetch, link.version("Fetch", sending))
      return error === undefined ? { hasSession, records } : { error }
    },
  }
}
