import type { Chance } from "./chance.ts"

/** A batch as a producer sends it. Without values, it stands for a gap. */
export interface Batch {
  readonly values: readonly string[]
  readonly producer?: { readonly id: number | string; readonly epoch: number }
  readonly sequence?: number
}

/** What a log has at one offset. */
interface Stored {
  readonly batch: Batch
  readonly place: number
  readonly epoch: number
}

/** A broker that leads, or believes so. */
export interface Leader {
  readonly id: number
  readonly epoch: number
  readonly log: Stored[]
  highWatermark: number
}

/** A correct partition, written without the model. Replaced leaders keep responding, and can commit nothing more. */
export function newCluster({ below, oneIn, oneOf }: Chance, isUnclean: boolean) {
  let leader: Leader = { id: 0, epoch: 0, log: [], highWatermark: 0 }
  let ofTopic = [leader]
  const all = [leader]

  function follows({ log, highWatermark }: Leader, epoch: number): void {
    const ends = [...log.keys(), log.length].filter((at) => (log[at]?.place ?? 0) === 0)
    const end = oneOf(ends.filter((at) => isUnclean || at >= highWatermark))
    leader = { id: below(3), epoch, log: log.slice(0, end), highWatermark: Math.min(end, highWatermark) }
    ofTopic.push(leader)
    all.push(leader)
  }

  return {
    leader: (): Leader => leader,
    anyLeader: (): Leader => (oneIn(4) ? oneOf(all) : leader),
    elect: (): void => follows(isUnclean ? oneOf(ofTopic) : leader, leader.epoch + 1),
    commit(): void {
      leader.highWatermark = leader.log.length
    },
    recreate(): void {
      ofTopic = []
      follows({ ...leader, log: [], highWatermark: 0 }, 0)
    },
  }
}
export type Cluster = ReturnType<typeof newCluster>

/** The offset of the batch, or an error. */
export function append({ log, epoch }: Leader, batch: Batch): number | string {
  const { producer, sequence, values } = batch
  const own = log.filter((one) => producer !== undefined && one.batch.producer?.id === producer.id)
  const last = own.at(-1)
  if (producer !== undefined && last?.batch.producer !== undefined) {
    if (producer.epoch < last.batch.producer.epoch) return "INVALID_PRODUCER_EPOCH"
    const ofEpoch = own.filter((one) => one.batch.producer?.epoch === producer.epoch)
    const same = ofEpoch.find((one) => one.batch.sequence === sequence && one.batch.values.length === values.length)
    if (same !== undefined) return log.indexOf(same)
    const next = ofEpoch.length === 0 ? 0 : Number(last.batch.sequence) + last.place + 1
    if (sequence !== next) return "OUT_OF_ORDER_SEQUENCE_NUMBER"
  }
  const offset = log.length
  for (let place = 0; place < Math.max(1, values.length); place += 1) log.push({ batch, place, epoch })
  return offset
}
