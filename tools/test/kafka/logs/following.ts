// Translates the model's long-polling fetches and fetch sessions into Kafka's protocol.

import { setTimeout as sleep } from "node:timers/promises"
import { invariant } from "../../../../src/support/errors.ts"
import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type { StrictFetchResponse } from "../../../strict/kafka/operations/logs.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink } from "../link.ts"
import { buildRequest, fetchOne, readResult, refuseThrottled, selectVersions } from "./fetch.ts"

/** Milliseconds that a fetch is ahead of the next request, so that it most likely waits at the broker. */
const headStart = 20

const channel = "waiting"
/** A fetch that took this share of its maximum wait has waited in full. Timers are not exact. */
const fullWaitShare = 0.95

export function createWaitingCalls(link: KafkaRunLink): KafkaCalls<"startFetch" | "awaitFetch"> {
  let open:
    | { readonly answer: Promise<StrictResponse<StrictFetchResponse>>; readonly start: number; readonly wait: number }
    | undefined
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
      // The model has sent other requests since `startFetch`. If they took over a quarter of the wait, an early
      // response cannot be told from a timeout, so the result has nothing to check.
      const isConclusive = performance.now() - start < wait / 4
      const { error, records = [] } = await answer
      if (error !== undefined) return { error }
      return isConclusive ? { records, waitedInFull: performance.now() - start >= fullWaitShare * wait } : {}
    },
  }
}

export function createSessionCalls(link: KafkaRunLink): KafkaCalls<"fetchInSession"> {
  let sessionId = 0
  return {
    async fetchInSession({ epoch, ...position }) {
      const fetch = { ...position, isolation: "read_uncommitted", minVersion: 7 } as const
      const leader = link.leader(fetch.partition)
      const sendOptions = selectVersions(link, fetch)
      // Epoch 0 opens a session with the partition. Later requests name no partition, because the session remembers it,
      // and −1 closes it.
      const request = { ...buildRequest(link, epoch === 0 ? [fetch] : [], fetch), sessionEpoch: epoch }
      const answer = await link.call(
        leader,
        "Fetch",
        { ...request, sessionId: epoch === 0 ? 0 : sessionId },
        sendOptions,
      )
      const hasSession = answer.sessionId !== 0
      if (epoch === 0 && hasSession) {
        sessionId = answer.sessionId
        const closing = { sessionId, sessionEpoch: -1 }
        link.cleanups.push(() => link.call(leader, "Fetch", closing, { isAuxiliary: true }))
      }
      refuseThrottled(link, answer, link.version("Fetch", sendOptions))
      // A response in a session leaves out the partitions that have no news.
      const hasNews = answer.responses.some(({ partitions }) => partitions.length > 0)
      if (answer.errorCode === 0 && !hasNews) return { hasSession, records: [] }
      const { error, records = [] } = readResult(link, answer, fetch, link.version("Fetch", sendOptions))
      return error === undefined ? { hasSession, records } : { error }
    },
  }
}
