import type { Story } from "../../../engine/story.ts"
import {
  type ActionDescriptions,
  combineTimelines,
  describeAction,
  fillTemplate,
  selectWhere,
  type TimelinePart,
} from "../../timeline-parts.ts"
import { createOneLogTimeline } from "../../transactions/one-log/descriptions.ts"
import { createGroupTimeline, describePolledRecord } from "../descriptions/index.ts"
import { type ExactlyOnceSetup, type ExactlyOnceState, producerOf } from "./setup.ts"

const actionDescriptions: ActionDescriptions = {
  InitTransactions: ["consumer {consumer}", "starts producer {producer}"],
  ProcessAndCommit: ["consumer {consumer}", "processes {record} with producer {producer}"],
  ProcessAndAbort: ["consumer {consumer}", "processes {record} with producer {producer}, but will abort"],
  EndProcessing: ["consumer {consumer}", "is done with {record}", "minor"],
  RejoinInBackground: ["consumer {consumer}", "rejoins in the background while it still has {record}"],
  StopApplication: ["consumer {consumer}", "gets the fatal error of producer {producer}"],
}

const violationTemplates: Readonly<Record<string, string>> = {
  "one-output-per-input": "{record} has two committed outputs",
  "offsets-follow-outputs": "The group has committed an offset beyond {record}, whose output is missing or aborted",
  "every-input-gets-an-output": "{record} never gets {what}",
}

/** What every transaction and every rebalance does. It would bury the race that a trace is about. */
const routine =
  /^(adds |begins t|appends a record|asks to commit|writes (Empty|Prepare|Complete)|accepts the InitProducerId.*no epoch|sends the \w+ marker|gets epoch|learns that|reports that|finds no committed)/

const withoutRoutine = (timeline: TimelinePart<ExactlyOnceState>): TimelinePart<ExactlyOnceState> => ({
  ...timeline,
  happenings: (...given) =>
    (timeline.happenings?.(...given) ?? []).map((one) => (routine.test(one.does) ? { ...one, isMinor: true } : one)),
})

/** What a trace shows of the application, its group and its transactions. */
export const createExactlyOnceTimeline = (setup: ExactlyOnceSetup): Story<ExactlyOnceState> => {
  const group = createGroupTimeline(setup, "group")
  const transactions = createOneLogTimeline(setup.transactions)
  // Both have a column `group`. The state of the group says more than its log.
  return combineTimelines<ExactlyOnceState>(
    createApplicationTimeline(setup),
    withoutRoutine(group),
    withoutRoutine(transactions),
    {
      summary: group.summary,
    },
  )
}

const createApplicationTimeline = (setup: ExactlyOnceSetup): TimelinePart<ExactlyOnceState> => ({
  happenings(before, _after, { action, choice }) {
    const { consumer = "" } = choice as { readonly consumer?: string }
    const fields = { consumer, producer: producerOf(setup, consumer), record: describePolledRecord(before, consumer) }
    return describeAction(actionDescriptions, { action, choice: fields })
  },
  place: (_state, where, property) => fillTemplate(violationTemplates[property] ?? "{none}", where),
  reasons: (_state, _where, property) => explainViolation(setup, property === "one-output-per-input"),
})

/** The settings that give up exactly-once processing. */
const explainViolation = ({ transactions: { rules } }: ExactlyOnceSetup, isRepeated: boolean): readonly string[] =>
  selectWhere(
    [
      isRepeated && rules.txnOffsetCommit === "anonymous",
      "TxnOffsetCommit names no member, so the group cannot fence a former owner. Fix: pass consumer.groupMetadata() to sendOffsetsToTransaction.",
    ],
    [
      isRepeated && rules.pendingOffsets === "ignored",
      "OffsetFetch does not wait for pending offsets, so a new owner can start before an input whose transaction then commits.",
    ],
    [
      !isRepeated && rules.afterAbort === "readsOn",
      "An abort does not move a consumer back. Fix: seek to the committed offset after each abort.",
    ],
  )
