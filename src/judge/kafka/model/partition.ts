import type { Model, Visible } from "../../../engine/index.ts"
import { functionAction } from "../../follow/function-action.ts"
import { type Answered, acknowledged, type Produce, refused, sends, unanswered } from "./producing.ts"
import { deletesTopic, type Fetched, type Leader, learnsLeader, losesEnd, read, readsOldLog } from "./reading.ts"
import { type Acks, allPromises, emptyPartition, type Partition, type Promises } from "./state.ts"

/** The cluster as its clients know it, and what they do where nobody else says so. */
export interface PartitionOptions {
  readonly promises?: Partial<Promises>
  /** Whether a replica that lacks acknowledged records may lead. */
  readonly uncleanElection?: boolean
  /** How many records producers send in runs of the model itself. A history brings its own. */
  readonly records?: number
}

/**
 * A partition as its clients know it. There are no replicas, no ISR and no messages. A log grows at its end, and another
 * leader may drop what was not promised to stay.
 */
export function visiblePartition({
  promises: given = {},
  uncleanElection = false,
  records = 0,
}: PartitionOptions = {}): Model<Partition> {
  const promises = { ...allPromises, ...given }

  const waiting = ({ sent }: Visible<Partition>): readonly Answered[] =>
    sent.flatMap((one) => one.waiting.map((id) => ({ id })))

  return {
    name: "partition",
    initial: emptyPartition,
    components: {
      log: "one",
      firm: "one",
      unseen: "one",
      sent: "one",
      done: "one",
      newest: "one",
      deletions: "one",
      shortRead: "one",
      isReadWhole: "one",
      deleted: "one",
      epochs: "one",
    },
    actions: [
      functionAction<Partition, Produce>(
        "Produce",
        "workload",
        ({ newest }) => (newest < records ? allAcks.map((acks) => recordNumber(newest + 1, acks)) : []),
        sends,
      ),
      functionAction<Partition, Answered & { readonly offset?: number | undefined }>(
        "Acknowledged",
        "protocol",
        (state) => waiting(state).flatMap(({ id }) => offsetsIn(state).map((offset) => ({ id, offset }))),
        (state, answer) => acknowledged(state, answer, promises),
      ),
      functionAction<Partition, Answered>("Refused", "protocol", waiting, (state, answer) =>
        refused(state, answer, promises),
      ),
      functionAction<Partition, Answered>("Unanswered", "fault", waiting, (state, answer) =>
        unanswered(state, answer, promises),
      ),
      functionAction<Partition, Fetched>("Fetched", "protocol", readsOf, (state, fetched) =>
        read(state, fetched, promises),
      ),
      functionAction<Partition, Fetched>(
        "FetchedFromDeleted",
        "protocol",
        () => [],
        (state, fetched) => (readsOldLog(state, fetched) ? state : undefined),
      ),
      functionAction<Partition, Leader>(
        "LeaderIsNamed",
        "protocol",
        () => [],
        (state, leader) => learnsLeader(state, leader, promises),
      ),
      functionAction<Partition, null>(
        "End",
        "workload",
        () => [],
        (state) => (state.isReadWhole || state.shortRead === null ? state : undefined),
      ),
      functionAction<Partition, null>(
        "DeleteTopic",
        "workload",
        () => [],
        (state) => ({ ...state, deletions: state.deletions + 1 }),
      ),
      functionAction<Partition, number>("AnotherLeads", "fault", shorterLengths, losesEnd),
      functionAction<Partition, null>(
        "TopicIsDeleted",
        "protocol",
        ({ deletions }) => (deletions > 0 ? [null] : []),
        deletesTopic,
      ),
    ],
  }

  function shorterLengths({ log, firm }: Visible<Partition>): readonly number[] {
    const from = uncleanElection ? 0 : firm
    return Array.from({ length: log.length - from }, (_, index) => from + index)
  }
}

const allAcks: readonly Acks[] = ["all", "1", "0"]

const recordNumber = (id: number, acks: Acks): Produce => ({ id, value: `record ${id}`, acks })

const offsetsIn = ({ log, sent }: Visible<Partition>): readonly number[] =>
  Array.from({ length: log.length + sent.length }, (_, offset) => offset)

/** Reads from the start of the log, as far as its records are known. */
function readsOf({ log }: Visible<Partition>): readonly Fetched[] {
  const entries = log.pieces.flat()
  const known = entries.slice(0, entries.includes(null) ? entries.indexOf(null) : entries.length) as string[]
  return Array.from({ length: known.length + 1 }, (_, end) => ({
    offset: 0,
    records: known.slice(0, end).map((value, offset) => [offset, value] as const),
  }))
}
