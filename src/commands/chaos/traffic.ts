import type { CaughtRequest, RunningTimeout } from "../../serve/index.ts"
import { groupedBy } from "../../support/collections.ts"
import { isMap } from "../../support/text.ts"
import type { Struct } from "../../wire/kafka/codec.ts"
import { errorName } from "../../wire/kafka/errors.ts"
import type { StructOf } from "../../wire/kafka/fields.ts"
import type { Answers, Api, apis, Sparse } from "../../wire/kafka/messages.ts"
import { readBatches } from "../../wire/kafka/records.ts"
import type { Instance } from "./instances/fleet.ts"
import type { Item } from "./ledger.ts"
import { unlessLeaderless } from "./partitions.ts"
import type { Run } from "./run.ts"

type RequestOf<A extends Api> = StructOf<(typeof apis)[A]["request"]>
type AnswerOf<A extends Api> = Sparse<Answers[A]>

/** Who must be heard of before a timeout expires: members, or a transactional id. */
const awaitedBy = ({ id, memberIds = [id] }: RunningTimeout): readonly string[] => memberIds

/** What the requests of the application show: who is who, what was read, and what was committed. */
export class Traffic {
  readonly apis = new Set<string>()
  /** The partitions of the input that were asked for. */
  readonly fetched = new Set<number>()
  readonly topics = { read: new Set<string>(), written: new Set<string>() }
  /** The instance behind each member id and transactional id, and when it was last heard of. */
  readonly #owners = new Map<string, { readonly instance: Instance; readonly heard: number }>()
  /** Those that read the input. */
  readonly #groups = new Set<string>()
  readonly #committed = new Map<string, number>()
  readonly #run: Run

  constructor(run: Run) {
    this.#run = run
  }

  /** Whether it writes topics beside its outputs, and reads them. An input can then be committed long before its output exists. */
  get hasInnerTopics(): boolean {
    return [...this.topics.written].some((topic) => this.topics.read.has(topic))
  }

  /** Whether a consumer that starts now would begin after this input. */
  isPassed({ place }: Item): boolean {
    return place !== undefined && place.offset < (this.#committed.get(place.partition) ?? 0)
  }

  /** Takes a request that the broker has handled. */
  see(instance: Instance, caught: CaughtRequest): void {
    const { api, body: request, response: answer, topicName } = caught
    const { setup, ledger } = this.#run
    this.apis.add(api)
    if (/Offset(Fetch|Commit)$/.test(api))
      for (const { groupId, topics } of [request, ...((request.groups ?? []) as Struct[])])
        if ((topics as Struct[] | null)?.some((one) => topicName(one) === setup.input)) this.#groups.add(`${groupId}`)
    // The response that tells a new member its id may never arrive.
    const newcomers = api === "JoinGroup" && !request.memberId && !answer ? this.#strangersIn(`${request.groupId}`) : []
    for (const id of [request.memberId, answer?.memberId, request.transactionalId, ...newcomers])
      if (id) this.#owners.set(`${id}`, { instance, heard: performance.now() })
    if (api === "Fetch") this.#seeFetch(instance, caught)
    if (api === "Produce")
      for (const topic of (request as RequestOf<"Produce">).topicData) this.topics.written.add(topicName(topic))
    instance.isAtWork ||= api === (setup.input === undefined ? "Produce" : "Fetch")
    if (answer === undefined) return
    if (api === "Produce" || api === "EndTxn") ledger.readOutputs()
    if (api === "OffsetCommit" || api === "EndTxn") this.readCommits()
    if (api === "ListOffsets") this.#seeOffsets(instance, request as RequestOf<"ListOffsets">, answer)
    const error = errorIn(answer)
    if (error === undefined || error === "MEMBER_ID_REQUIRED" || api === "ApiVersions") return
    // On a busy machine, a session can expire without any fault.
    if (error === "UNKNOWN_MEMBER_ID" || error === "FENCED_MEMBER_EPOCH") this.#run.isClean = false
    this.#run.tell(`${api} from ${instance.name} fails with ${error}`, { refused: api })
  }

  /** With several groups, the slowest one counts. */
  readCommits(): void {
    const { cluster, setup } = this.#run
    const all = [...this.#groups].flatMap((group) =>
      unlessLeaderless(() => Object.entries(cluster.committedOffsets(group))),
    )
    for (const [partition, offsets] of groupedBy(all, ([name]) => name)) {
      if (offsets.length < this.#groups.size) continue
      const [from, to] = [this.#committed.get(partition) ?? 0, Math.min(...offsets.map(([, offset]) => offset))]
      if (this.#committed.get(partition) === to || !partition.startsWith(`${setup.input}-`)) continue
      this.#committed.set(partition, to)
      this.#run.tell(`offset ${to} of ${partition} is committed`, {
        range: { kind: "commit", partition, from: Math.min(from, to), to: Math.max(from, to) },
      })
    }
  }

  /** The cluster would wait up to minutes for an instance that is gone or stands still. Those timeouts fire now. */
  expireAbsent(): void {
    const isAbsent = (id: string): boolean => /paused|ended/.test(`${this.#owners.get(id)?.instance.status}`)
    this.#run.cluster.expire(
      (one) => ["session", "pendingId", "transaction"].includes(one.kind) && awaitedBy(one).some(isAbsent),
    )
  }

  /** The same for all timeouts that wait for somebody who has been silent so long. Returns their number. */
  expireSilent(seconds: number): number {
    const { cluster } = this.#run
    const isSilent = (id: string): boolean => (this.#owners.get(id)?.heard ?? 0) < performance.now() - 1000 * seconds
    // Timers that begin because of these get their full time.
    const due = cluster.timeouts().filter((one) => one.kind === "join" || awaitedBy(one).some(isSilent))
    return cluster.expire(({ key }) => due.some((one) => one.key === key))
  }

  /** The members of a group, and the ids reserved for new ones, that no request has named yet. */
  #strangersIn(group: string): readonly string[] {
    const { cluster } = this.#run
    const members = cluster.status().groups[group]?.members?.map(({ memberId }) => memberId) ?? []
    const reserved = cluster.timeouts().flatMap(({ id, memberIds = [] }) => (id === group ? memberIds : []))
    return [...members, ...reserved].filter((id) => !this.#owners.has(id))
  }

  #seeFetch({ name }: Instance, { body, response, topicName }: CaughtRequest): void {
    const [{ topics }, answer] = [body as RequestOf<"Fetch">, response as AnswerOf<"Fetch"> | undefined]
    for (const [row, asked] of topics.entries()) {
      const topic = topicName(asked)
      this.topics.read.add(topic)
      for (const [column, { partition: index, fetchOffset: from }] of topic === this.#run.setup.input
        ? asked.partitions.entries()
        : []) {
        this.fetched.add(index)
        const [partition, last] = [
          `${topic}-${index}`,
          readBatches(answer?.responses?.[row]?.partitions?.[column]?.records ?? null).at(-1)?.lastOffset,
        ]
        if (last !== undefined)
          this.#run.tell(
            `${name} fetches ${from === last ? `offset ${from}` : `offsets ${from} to ${last}`} of ${partition}`,
            { range: { kind: "fetch", partition, from, to: last + 1 } },
          )
      }
    }
  }

  #seeOffsets({ name }: Instance, { topics }: RequestOf<"ListOffsets">, answer: AnswerOf<"ListOffsets">): void {
    for (const [row, topic] of topics.entries())
      for (const [column, { partitionIndex, timestamp }] of topic.partitions.entries()) {
        const [partition, to] = [
          `${topic.name}-${partitionIndex}`,
          answer.topics?.[row]?.partitions?.[column]?.offset ?? 0,
        ]
        if (timestamp === -1)
          this.#run.tell(`${name} requests the latest offset of ${partition}, which is ${to}`, {
            range: { kind: "latest", partition, from: this.#committed.get(partition) ?? 0, to },
          })
      }
  }
}

/** The first error at any depth of a response. */
function errorIn(part: unknown): string | undefined {
  if (!isMap(part)) return undefined
  const own = part.errorCode ?? part.partitionErrorCode
  return own ? errorName(Number(own)) : Object.values(part).filter(Array.isArray).flat().map(errorIn).find(Boolean)
}
