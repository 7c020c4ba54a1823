import type { Happening } from "../../../engine/index.ts"
import { deedIn, type StoryPart } from "../../story-parts.ts"
import { offsetsLog } from "../entries.ts"
import { groupNews } from "../group/descriptions.ts"
import type { Transactional } from "../state.ts"
import type { Transactions } from "../transactions.ts"
import { coordinatorNews } from "./coordinator.ts"
import { deeds } from "./deeds.ts"
import { answerNews, arrowOf, lateMessages } from "./messages.ts"
import { coordinatorName, leaderName, requestName } from "./names.ts"
import { leaderNews, readNews, slowReadNews } from "./partitions.ts"
import { placeOf } from "./places.ts"
import { producerNews } from "./producers.ts"
import { reasonsOf } from "./reasons.ts"
import { type Scene, sceneOf } from "./scene.ts"
import { legendOf, summaryOf } from "./summary.ts"

/** What a trace shows of transactions, whatever keeps their logs. */
export const transactionStory = (transactions: Transactions): StoryPart<Transactional> => ({
  summary: (state) => summaryOf(transactions, state),
  happenings(before, after, step) {
    const scene = sceneOf(transactions, before, after, step)
    return [deedOf, coordinatorNews, leaderNews, answerNews, groupNews, producerNews, slowReadNews, readNews].flatMap(
      (tell) => tell(scene),
    )
  },
  messages: (state) => lateMessages(transactions, state),
  place: (_state, where, property) => placeOf(where, property),
  reasons: (state, where, property) =>
    placeOf(where, property) ? reasonsOf(transactions, state, where, property) : [],
  legend: legendOf(transactions),
})

function deedOf(scene: Scene): readonly Happening[] {
  const { action, choice, broker } = scene
  const request = scene.call?.request
  const sender =
    request?.kind === "WriteTxnMarkers"
      ? coordinatorName(request.coordinator)
      : `${request?.kind === "OffsetCommit" ? "consumer" : "producer"} ${request?.producer}`
  const roles = {
    coordinator: coordinatorName(broker),
    leader: leaderName(
      broker,
      request && "partition" in request ? request.partition : String(choice.partition ?? "a leader"),
    ),
    group: leaderName(broker, offsetsLog),
    sender: request ? sender : "a client",
    request: request ? `${requestName(request)} request` : "request",
  }
  const arrow = arrowOf(scene)
  return deedIn(deeds, { action, choice: { ...choice, ...roles } }).map((deed) => ({
    ...deed,
    ...(arrow && { arrow }),
  }))
}
