import * as z from "zod"
import type { Action, Visible } from "../../../../engine/model.ts"
import type { Kafka } from "../../config.ts"
import { isServing } from "../../liveness.ts"
import { replicaName } from "../../names.ts"
import type { BrokerId, DataPlane } from "../../state.ts"

/** When the operator of a rolling restart stops the next broker. */
export const shutdownOrder = z
  .enum(["oneByOne", "inSync"])
  .optional()
  .describe(
    "When a broker is shut down (budget `controlledShutdowns`). By default at any time. `oneByOne`: only while all other brokers accept requests, as in a rolling restart that waits until each process is ready. `inSync`: in addition, every partition must have all its replicas in the ISR.",
  )

type Order = z.output<typeof shutdownOrder>

/** Shuts brokers down only when the operator's rule allows the next one. */
export function withShutdownOrder<S extends DataPlane>(
  actions: readonly Action<S>[],
  order: Order,
  kafka: Kafka,
): readonly Action<S>[] {
  if (order === undefined) return actions
  const mayStop = (state: Visible<S>, broker: BrokerId): boolean =>
    areReady(state, kafka, broker) && (order === "oneByOne" || areInSync(state, kafka))
  return actions.map((one) =>
    one.name === "ShutDownBroker"
      ? {
          ...one,
          guard: (state, choice) =>
            one.guard(state, choice) && mayStop(state, (choice as { readonly broker: BrokerId }).broker),
        }
      : one,
  )
}

/** Whether all other brokers run and accept requests. Spare and removed brokers do not count. */
const areReady = (state: Visible<DataPlane>, { brokers }: Kafka, stopping: BrokerId): boolean =>
  brokers.every((broker) => {
    const { status = "absent", shutdown = null } = state.brokers[broker] ?? {}
    if (broker === stopping || status === "absent" || status === "removed") return true
    return isServing(state, broker) && shutdown === null
  })

/** Whether every leader has all replicas in its ISR, and every partition with replicas has a leader. */
const areInSync = (state: Visible<DataPlane>, { brokers, partitions }: Kafka): boolean =>
  partitions.every((partition) => {
    const hosted = brokers.flatMap((broker) => state.replicas[replicaName(broker, partition)] ?? [])
    const leaders = hosted.flatMap(({ leadership, replicas }) =>
      leadership === null ? [] : [{ leadership, replicas }],
    )
    return (
      (hosted.length === 0 || leaders.length > 0) &&
      leaders.every(({ leadership, replicas }) => leadership.isr.length === replicas.length)
    )
  })
