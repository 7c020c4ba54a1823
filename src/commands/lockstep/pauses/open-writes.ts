import type { DataPlane } from "../../../model/broker/index.ts"
import { errorName } from "../instance/view.ts"
import { type StagedRound, stillOpen } from "../reproduce/plan.ts"

/** The records that some rounds have written, and whose answers had not come by their end. */
function openRecords(rounds: readonly StagedRound[]): readonly number[] {
  const opened = rounds.flatMap(({ requests = {}, answers = {} }) =>
    Object.entries(requests).flatMap(([topic, request]) =>
      request.is === "write" && answers[topic] === stillOpen ? [request.record] : [],
    ),
  )
  return opened.filter((record) => rounds.every(({ late }) => late?.[record] === undefined))
}

/** The responses that the model has by now for the writes that were open after some rounds. */
export function lateAnswers(rounds: readonly StagedRound[], state: DataPlane): Pick<StagedRound, "late"> {
  const open = openRecords(rounds)
  const answers = Object.values(state.clientChannels)
    .flat()
    .flatMap((message) =>
      message.kind === "ProduceResponse" && open.includes(message.value)
        ? [[message.value, errorName(message.error ?? "NONE")] as const]
        : [],
    )
  return answers.length === 0 ? {} : { late: Object.fromEntries(answers) }
}

/** A write without a response times out in a cluster at rest. During a pause it continues waiting. */
export function withOpenWrite(round: StagedRound): StagedRound {
  const [topic = "", request] = Object.entries(round.requests ?? {})[0] ?? []
  const isOpen = request?.is === "write" && round.answers?.[topic] === "REQUEST_TIMED_OUT"
  return isOpen ? { ...round, answers: { [topic]: stillOpen } } : round
}
