import { groupedBy } from "../../../support/collections.ts"
import { type Events, livingIn, type RunEvent, used } from "./events.ts"
import type { Input } from "./ledger.ts"
import { isDeadLetter, type Specification } from "./specification.ts"

/** How far the application has got in its topics. */
export interface Consumption {
  isCommitted(input: Input): boolean
  /** How often a fetch has returned it. An HTTP request is delivered once. */
  deliveries(input: Input): number
  /** Whether nothing in Kafka will make the application work on it again. */
  isPassed(input: Input): boolean
  /** A topic that the application writes and consumes, and has not caught up with. An input may be waiting there. */
  readonly backlog: string | undefined
}

export function consumptionOf(events: Events, spec: Specification): Consumption {
  const committed = new Map(events.commit.map(({ partition, to }) => [partition, to]))
  const fetches = groupedBy(events.fetch, ({ partition }) => partition)
  const living = livingIn(events).map(({ instance }) => instance)
  const inner = used(events, "commits").filter((topic) => !isDeadLetter(spec, topic))
  const isCommitted = ({ place }: Pick<Input, "place">): boolean =>
    !place || place.offset < (committed.get(place.partition) ?? 0)
  const backlog = events.output.find((output) => inner.includes(output.sink) && !isCommitted(output))?.sink
  const fetchesOf = ({ place }: Input): readonly RunEvent<"fetch">[] => fetches.get(place?.partition ?? "") ?? []
  /** The running instances began to read behind it, as they do without a committed offset and with `latest`. */
  function isSkipped(input: Input): boolean {
    const own = fetchesOf(input).filter(({ instance }) => living.includes(instance))
    return own.length > 0 && own.every(({ from }) => from > (input.place?.offset ?? 0))
  }
  return {
    isCommitted,
    backlog,
    deliveries: ({ place }) =>
      place
        ? (fetches.get(place.partition) ?? []).filter(({ from, to }) => from <= place.offset && place.offset < to)
            .length
        : 1,
    isPassed: (input) =>
      input.outcome !== "offered" && backlog === undefined && (isCommitted(input) || isSkipped(input)),
  }
}
