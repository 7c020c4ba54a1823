/**
 * Keeps the deprecated fields `batch` and `sending` in the state of a client, for users' programs that still read them.
 * They are computed from `pipeline` after each action that changes it, and the model itself never reads them.
 */
import { type Action, current, type Model } from "../../../engine/index.ts"
import { clientProcess } from "../names.ts"
import type { KafkaClientState, OutstandingRequest, ProducerBatch } from "./state.ts"

/** What programs read of a client before `pipeline` held all of its work. The rules use none of it. */
export interface DeprecatedClientFields {
  /** @deprecated Read `pipeline.batches`. */
  readonly batch: ProducerBatch | null
  /** @deprecated Read `pipeline.batches` and `pipeline.requests`. */
  readonly sending?: Readonly<
    Record<string, { readonly batch: ProducerBatch | null; readonly request: OutstandingRequest | null }>
  >
}

type WithClients<C = KafkaClientState> = { readonly clients: Readonly<Record<string, C>> }

export type WithOlderFields<S> = Omit<S, "clients"> & WithClients<KafkaClientState & DeprecatedClientFields>

/** Adds the deprecated fields to the clients of a model. They are derived, so the number of states stays the same. */
export function withOlderFields<S extends WithClients>(
  model: Model<S>,
  produceRequests: number,
): Model<WithOlderFields<S>> {
  const idle = { batch: null, ...(produceRequests > 1 && { sending: {} }) }
  const clients = Object.entries(model.initial.clients).map(([name, client]) => [name, { ...client, ...idle }])
  return { ...model, initial: { ...model.initial, clients: Object.fromEntries(clients) } } as never
}

function deriveOlderFields({
  pipeline: { batches, requests },
  sending,
}: KafkaClientState & Partial<DeprecatedClientFields>): DeprecatedClientFields {
  // Only clients with several produce requests have `sending`, by partition. The others have their one `batch`.
  if (sending === undefined) return { batch: batches[0] ?? null }
  const entries = [...batches, ...requests].map(({ partition }) => {
    const isOwn = (one: { readonly partition: string }): boolean => one.partition === partition
    return [partition, { batch: batches.find(isOwn) ?? null, request: requests.find(isOwn) ?? null }]
  })
  return { batch: null, sending: Object.fromEntries(entries) }
}

/** The actions that change a pipeline. */
const producing = [
  "Produce",
  "RetryProduce",
  "HandleProduceResponse",
  "HandleMetadataResponse",
  "RequestTimesOut",
  "ConnectionTimesOut",
]

/** Wraps an action so that it also updates the deprecated fields, in the clients that have them. */
export const keepOlderFields = <S extends WithClients>(action: Action<S>): Action<S> =>
  !producing.includes(action.name)
    ? action
    : {
        ...action,
        effect(draft, choice) {
          action.effect(draft, choice)
          const client = (draft as WithClients).clients[clientProcess((choice as { readonly client: number }).client)]
          if (client !== undefined && "batch" in client)
            Object.assign(client, deriveOlderFields(current(client as KafkaClientState)))
        },
      }
