import type { Happening } from "../../../engine/index.ts"
import { producerState } from "../../broker/decisions/producer-state.ts"
import { joinWithAnd } from "../../story-parts.ts"
import type { Marker } from "../entries.ts"
import { writesIn } from "../partition/stable-offset.ts"
import type { Produce, WriteTxnMarkers } from "../requests.ts"
import { isLateCall } from "../transactions.ts"
import { entryName, identityText, leaderName } from "./names.ts"
import { appendedTo, type Scene } from "./scene.ts"

/** What the leader of a partition has done with a record or a marker. */
export function leaderNews(scene: Scene): readonly Happening[] {
  const { call, action, broker } = scene
  const request = call?.request
  if (request?.kind !== "Produce" && request?.kind !== "WriteTxnMarkers") return []
  if (!["ReceiveRecord", "AppendVerifiedRecord", "AppendMarker"].includes(action)) return []
  const does = deedOf(scene, request)
  return does === undefined ? [] : [{ who: leaderName(broker, request.partition), does }]
}

function deedOf(scene: Scene, request: Produce | WriteTxnMarkers): string | undefined {
  const { transactions, after, name, broker } = scene
  const content = request.kind === "Produce" ? request.written : request.marker
  const named = isLateCall(name) ? entryName(content).replace(/^(a |the )?/, "the late ") : entryName(content)
  const what = broker === 0 ? named : `${named} for ${request.partition}`
  const entries = transactions.logs.leader(after, broker, request.partition)?.entries ?? []
  if (appendedTo(scene, request.partition)) {
    if (content.kind !== "marker") return `appends ${what}`
    const ended = writesIn(entries).filter(({ closed }) => closed?.offset === entries.length - 1)
    const numbers = ended.map(({ written }) => written.transaction)
    return `appends ${what}, ${effectOf(content, numbers)}`
  }
  const atLeader = after.calls[name]?.atLeader
  if (atLeader?.stage === "received") {
    // The question matters only if a marker can overtake its response.
    const awaitsMarker = producerState({ log: entries }, content.producerId)?.isOpen
    return awaitsMarker || isLateCall(name) ? `receives ${what}, and asks the coordinator to verify it` : undefined
  }
  if (atLeader?.stage !== "appended")
    return `${isLateCall(name) ? "drops" : "rejects"} ${what} (${identityText(transactions, content)})`
  const first = entries[atLeader.offset]?.content
  if (
    content.kind === "marker" ||
    first === undefined ||
    !("transaction" in first) ||
    first.transaction === content.transaction
  )
    return `recognises ${what} as a duplicate`
  return `drops ${what} as a duplicate, because ${entryName(first)} has the same epoch and sequence number`
}

const effectOf = ({ result }: Marker, ended: readonly number[]): string =>
  ended.length === 0 ? "which finds no open transaction" : `which ${result}s ${transactionsText(ended)}`

/** `t1 and t2` */
const transactionsText = (numbers: readonly number[]): string =>
  joinWithAnd([...new Set(numbers)].map((number) => `t${number}`))

/** What a consumer has read in a step. */
export const readNews = ({ transactions, before, after, action }: Scene): readonly Happening[] =>
  Object.entries(after.history.fetched)
    .filter(([partition, read]) => JSON.stringify(read) !== JSON.stringify(before.history.fetched[partition]))
    .map(([partition, { records, end }]) => {
      const { isolationLevel } = transactions.rules
      const limit = isolationLevel === "read_committed" && action !== "FinishRead" ? "its last stable offset" : "offset"
      const received = transactionsText(records.map((one) => one.transaction)) || "no record"
      return {
        who: `a ${isolationLevel} consumer`,
        does: `reads ${partition} up to ${limit} ${end}, and gets ${received}`,
      }
    })

/** A fetch that has read the high watermark once, and will read it again. */
export const slowReadNews = ({ before, after }: Scene): readonly Happening[] =>
  Object.entries(after.slowReads)
    .filter(([partition]) => before.slowReads[partition] === undefined)
    .map(([partition, { broker }]) => ({
      who: leaderName(broker, partition),
      does: "starts a consumer's fetch, and finds no open transaction below its high watermark",
    }))
