import { type Cluster, logOf, read } from "./cluster.ts"
import { committedOffset, type Group, isCurrent, isStable, type Membership, type Position } from "./groups.ts"
import { endOf, type Isolation, type VisibleRecord } from "./log.ts"
import type { Read } from "./recorder.ts"
import type { Task } from "./world.ts"

interface Place {
  /** The Java client looks for the end only in its next poll. */
  readonly next: number | "latest"
  readonly shown: Read["from"]
}

export interface ConsumerSettings {
  readonly process: string
  readonly group: Group
  readonly isolation: Isolation
  /** Makes it a static member. */
  readonly instance?: string
  /** It processes each record once. So it never drops a poll, and needs a coordinator that is current. */
  readonly isExact?: boolean
}

/** A consumer that is given its partitions by `assign` or by its group. */
export class Consumer {
  readonly settings: ConsumerSettings
  membership: Membership | undefined
  private readonly cluster: Cluster
  private readonly places = new Map<string, Place>()

  constructor(cluster: Cluster, settings: ConsumerSettings) {
    this.cluster = cluster
    this.settings = settings
  }

  get positions(): readonly Position[] {
    return [...this.places].flatMap(([partition, { next }]) => (next === "latest" ? [] : [{ partition, offset: next }]))
  }

  *assign(partitions: readonly string[]): Task {
    this.cluster.recorder.local(this.settings.process, { f: "assign", partitions })
    for (const partition of this.places.keys()) if (!partitions.includes(partition)) this.places.delete(partition)
    yield* this.findPlaces(partitions)
  }

  subscribe(): void {
    const { process, group, instance: member = process } = this.settings
    this.cluster.recorder.local(process, { f: "subscribe", topics: ["in"] })
    this.cluster.world.note("a static member is replaced", group.members.has(member))
    group.members.set(member, process)
    this.membership = { member, process, generation: 0 }
  }

  seek(partition: string, to: number | "earliest" | "latest"): void {
    const target = typeof to === "number" ? { offset: to } : { at: to }
    this.cluster.recorder.local(this.settings.process, { f: "seek", partition, ...target })
    const next = to === "earliest" ? 0 : to
    this.places.set(partition, { next, shown: next === "latest" ? "unknown" : next })
  }

  /** The offset at which the group continues. */
  *startOf(partition: string, known = 0): Task<number | "earliest" | "latest"> {
    const { world, reset } = this.cluster
    const { group, isExact } = this.settings
    do yield world.delay()
    while (!isStable(group, partition))
    const isOld = isExact ? world.errs("starts members at old offsets") : world.suffers(20)
    const offset = committedOffset(world, group, partition, isOld, isExact ? 0 : known)
    if (offset !== -1) return world.errs("starts members too far on") ? offset + 2 : offset
    return world.errs("resets to the end") ? "latest" : reset
  }

  /** The records that the application gets. As in Java, the consumer hears of its group during a poll. */
  *poll(isFinal = false): Task<readonly Read[]> {
    const { world, recorder } = this.cluster
    const { process, isolation } = this.settings
    const operation = recorder.invoke(process, { f: "poll", isolation, ...(isFinal && { final: true }) })
    yield world.delay()
    if (this.membership !== undefined && world.chance(70)) yield* this.followGroup(this.membership)
    const pages = [...this.places].filter(() => !world.suffers(20)).map((one) => this.pageAt(...one))
    yield world.delay()
    const polled = Object.fromEntries(pages.map(({ partition, records }) => [partition, records]))
    if (world.suffers(8)) {
      recorder.answer(operation, { type: world.pick(["fail", "info"]), polled })
      return []
    }
    const isLost = !this.settings.isExact && world.suffers(4)
    recorder.answer(operation, isLost ? { type: "info" } : { type: "ok", polled })
    for (const { partition, place } of pages) this.places.set(partition, place)
    if (isLost) for (const [partition, { next }] of this.places) this.places.set(partition, { next, shown: "unknown" })
    const reads = isLost ? [] : pages.map((page) => ({ ...page, isolation, operation }))
    recorder.reads.push(...reads)
    return reads
  }

  private pageAt(partition: string, { next, shown }: Place): Omit<Read, "isolation" | "operation"> & { place: Place } {
    const { world } = this.cluster
    const { group, isolation } = this.settings
    const start = next === "latest" ? endOf(logOf(this.cluster, partition), isolation) : next
    const slip = world.errs("polls past a record", 15) ? 1 : world.errs("polls a record again", 15) ? -1 : 0
    const most = world.isHealed ? Number.POSITIVE_INFINITY : 1 + world.below(5)
    const page = read(this.cluster, partition, Math.max(0, start + slip), isolation, most)
    const last: VisibleRecord | undefined = page.records.at(-1)
    world.note("a consumer begins at the end", shown === "start" && next === "latest" && start > 0)
    world.note("a removed member reads on", last && this.membership ? !isCurrent(group, this.membership) : false)
    const place = { next: page.next, shown: last === undefined ? shown : last[0] + 1 }
    return { partition, from: shown, records: page.records, place }
  }

  /** An eager member gives up everything. A cooperative one keeps what stays its own, unless it missed a generation. */
  private *followGroup(known: Membership): Task {
    const { world, recorder } = this.cluster
    const { process, group, instance } = this.settings
    const { generation } = group
    if (generation === known.generation || group.members.get(known.member) !== process) return
    const share = group.assignment.get(known.member) ?? []
    const isLate = generation > known.generation + 1
    const keeps = !isLate && world.chance(50)
    const gone = [...this.places.keys()].filter((one) => !(keeps && share.includes(one)))
    if (gone.length > 0)
      recorder.lines.push({ process, type: "event", f: isLate ? "lost" : "revoked", partitions: gone })
    for (const partition of gone) this.places.delete(partition)
    yield world.delay()
    const partitions = share.filter((one) => !this.places.has(one))
    recorder.lines.push({ process, type: "event", f: "assigned", partitions, group: group.name, generation, instance })
    this.membership = { ...known, generation }
    yield* this.findPlaces(partitions)
  }

  private *findPlaces(partitions: readonly string[]): Task {
    // The coordinator that forms a generation has the commits before it.
    const known = this.membership === undefined ? 0 : this.settings.group.log.length
    for (const partition of partitions.filter((one) => !this.places.has(one))) {
      const start = yield* this.startOf(partition, known)
      this.places.set(partition, { next: start === "earliest" ? 0 : start, shown: "start" })
    }
  }
}
