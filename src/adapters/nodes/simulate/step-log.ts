// The steps of a run with their results, to find where a repetition of the run first differs.
//
// A result has what a run depends on. It leaves out labels and texts, because those may have times or addresses that do no harm.

import { formatLog } from "../../judge/raft-log.ts"
import type { NodeStatus } from "../../protocol/node-types.ts"
import type { StepOutput } from "../../protocol/step-output.ts"
import { describeStep, type NodeStep } from "../../protocol/steps.ts"
import { formatValues } from "../../protocol/values.ts"
import type { DescribedStep } from "../../result/finished-run.ts"
import type { SentMessage } from "./moving-messages.ts"

/** Only a long stall or a flood has more. */
const stepsMax = 20_000

export interface TakenStep {
  /** The row of its event in the timeline. */
  readonly row: number
  readonly step: NodeStep
  readonly received: SentMessage | undefined
  readonly status: NodeStatus
  readonly sent: readonly SentMessage[]
  readonly output: Pick<StepOutput, "enqueued" | "responses"> | undefined
}

export class StepLog {
  readonly #steps: TakenStep[] = []

  add(step: TakenStep): void {
    if (this.#steps.length < stepsMax) this.#steps.push(step)
  }

  *describe(): Iterable<DescribedStep> {
    for (const taken of this.#steps)
      yield { row: taken.row, step: describeStep(taken.step, taken.received?.type), result: describeResult(taken) }
  }
}

function describeResult({ status, sent, output }: TakenStep): string {
  const { role, epoch, committed, voters, raft } = status
  const results = (output?.responses ?? []).map(({ request, result }) => {
    return `${request}: ${typeof result === "string" ? result : formatValues(result)}`
  })
  const lists = {
    sends: sent.map(({ type, to }) => `${type} to ${to}`),
    enqueues: (output?.enqueued ?? []).map(({ queue }) => queue),
    "responds to": results,
  }
  return [
    `${role} in epoch ${epoch}`,
    `committed ${formatValues(committed)}`,
    ...(voters ? [`voters ${formatValues(voters.toSorted((a, b) => a - b))}`] : []),
    ...(raft ? [`log ${formatLog(raft)}`] : []),
    ...Object.entries(lists).flatMap(([verb, items]) => (items.length > 0 ? `${verb} ${items.join(", ")}` : [])),
  ].join("; ")
}
