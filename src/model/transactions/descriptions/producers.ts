/**
 * Text for the timeline of a counterexample: the errors and epochs that transactional producers have received in one
 * step, and the calls that their applications have made. `selectWhere` keeps the texts whose condition holds.
 */
import type { Happening } from "../../../engine/index.ts"
import { joinWithAnd, selectWhere } from "../../timeline-parts.ts"
import type { ProducerNumber } from "../requests.ts"
import { protocolInUse } from "../versions.ts"
import { formatIdentity, isSame } from "./names.ts"
import { getsError, type TxnStepContext } from "./step-context.ts"

/** What producers and their applications have learned and called in a step. */
export const describeProducerChanges = (context: TxnStepContext): readonly Happening[] =>
  context.transactions.producers.flatMap((producer) =>
    [
      ...describeResponses(context, producer),
      ...describeCalls(context, producer),
      ...describeSwitch(context, producer),
      ...describeEpochBump(context, producer),
    ].map((does) => ({
      who: `producer ${producer}`,
      does,
    })),
  )

function describeResponses(context: TxnStepContext, producer: ProducerNumber): readonly string[] {
  const { before, after } = context
  const [old = [], now = []] = [before, after].map(({ history }) => history.identities[producer])
  const error = after.history.producerErrors[producer]
  const hasFailed = after.producers[producer]?.status === "failed"
  return [
    ...selectWhere([
      getsError(context, producer),
      hasFailed ? `fails${error ? ` with ${error}` : ""}` : `gets ${error}`,
    ]),
    ...now.slice(old.length).map((identity) => {
      const other = context.transactions.producers.find(
        (one) => one !== producer && after.history.identities[one]?.some((its) => isSame(its, identity)),
      )
      return `gets ${formatIdentity(context.transactions, identity)}${other === undefined ? "" : `, which producer ${other} was given too`}`
    }),
  ]
}

const describeCalls = ({ before, after }: TxnStepContext, producer: ProducerNumber): readonly string[] =>
  Object.entries(after.history.begun).flatMap(([number, now]) => {
    const old = before.history.begun[Number(number)]
    const records = now.writes.filter(({ payload }) => payload.kind === "record")
    return now.producer !== producer
      ? []
      : selectWhere(
          [
            !old,
            `begins t${number} with ${records.length > 1 ? "records" : "a record"} for ${joinWithAnd(records.map(({ partition }) => partition))}`,
          ],
          [now.called && now.called !== old?.called, `asks to ${now.called} t${number}`],
          [
            now.hasSucceeded && !old?.hasSucceeded,
            `learns that t${number} is ${now.called === "commit" ? "committed" : "aborted"}`,
          ],
        )
  })

function describeSwitch({ before, after }: TxnStepContext, producer: ProducerNumber): readonly string[] {
  const protocol = protocolInUse(after, producer)
  return selectWhere([protocol !== protocolInUse(before, producer), `switches to ${protocol}`])
}

function describeEpochBump({ before, after }: TxnStepContext, producer: ProducerNumber): readonly string[] {
  const old = before.producers[producer]
  const now = after.producers[producer]
  return selectWhere([
    now?.status === "initialising" && old?.status !== now.status && now.identity,
    "requests its next epoch",
  ])
}
