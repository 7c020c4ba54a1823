import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { ByteReader } from "../../tools/wire/bytes.ts"
import { DecodeBudget } from "../../tools/wire/decode-error.ts"
import { readStruct } from "../../tools/wire/kafka/codec.ts"
import { array, bigint, int8, int16, int32, type StructOf, string, structs } from "../../tools/wire/kafka/fields.ts"
import { type PartitionColumn, PartitionObserver, readLogFile } from "./partition-view.ts"

/** The first fields of `TransactionLogValue`, a record of `__transaction_state`. */
const logValue = {
  producerId: bigint,
  producerEpoch: int16,
  timeoutMs: int32,
  status: int8,
  partitions: structs({ topic: string, partitionIds: array(int32) }).nullAsEmpty(),
}

const statuses = ["Empty", "Ongoing", "PrepareCommit", "PrepareAbort", "CompleteCommit", "CompleteAbort"] as const

export interface LoggedTransaction {
  readonly status: (typeof statuses)[number] | undefined
  readonly topics: readonly string[]
}

function decodeState(value: Buffer): LoggedTransaction {
  const from = new ByteReader(value)
  const version = from.number("int16")
  const reading = { version, isFlexible: version >= 1, budget: new DecodeBudget(1) }
  const { status, partitions } = readStruct(from, logValue, reading) as StructOf<typeof logValue>
  return { status: statuses[status], topics: partitions.map(({ topic }) => topic).toSorted() }
}

export const topics = ["orders", "payments"] as const
const widths = [18, 18, 20, 0]

/** The state of the only transaction of a cluster: in `__transaction_state`, and in the topics that it writes to. */
export class CoordinatorView extends PartitionObserver {
  readonly #cluster: RealKafkaCluster

  constructor(cluster: RealKafkaCluster, columns: readonly PartitionColumn[]) {
    super(cluster, "__transaction_state", columns)
    this.#cluster = cluster
  }

  /** The last record in a broker's replica of `__transaction_state`. */
  transactionAt(broker: number): LoggedTransaction | undefined {
    const value = readLogFile(this.#cluster, broker, this.partition)?.at(-1)?.records.at(-1)?.value
    return value ? decodeState(value) : undefined
  }

  /** The records and the markers in a broker's replica of a topic. */
  entriesAt(broker: number, topic: string): readonly string[] {
    return (readLogFile(this.#cluster, broker, `${topic}-0`) ?? []).flatMap(({ kind, records }) =>
      kind === "commit" || kind === "abort" ? [kind.toUpperCase()] : records.map(({ value }) => `${value}`),
    )
  }

  async leaderOf(topic: string): Promise<number | undefined> {
    return (await new PartitionObserver(this.#cluster, topic, []).state())?.leaderId
  }

  protected override titles(): readonly string[] {
    return padCells(["state at 2", "state at 3", ...topics])
  }

  /** A state has the first letters of its topics. A topic is shown as its leader has it. */
  protected override async logs(): Promise<readonly string[]> {
    const states = [2, 3].map((broker) => {
      const { status = "-", topics: listed = [] } = this.transactionAt(broker) ?? {}
      return [status, ...listed.map((topic) => topic[0])].join(" ")
    })
    const entries = topics.map(async (topic) => this.entriesAt((await this.leaderOf(topic)) ?? 1, topic).join(" "))
    return padCells([...states, ...(await Promise.all(entries)).map((log) => log || "empty")])
  }

  protected override about(): RegExp {
    return /Leader __transaction_state-0 .*starts at|Truncating partition .* due to leader epoch|Sending txn markers/
  }
}

const padCells = (cells: readonly string[]): readonly string[] =>
  cells.map((cell, index) => cell.padEnd(widths[index] ?? 0))
