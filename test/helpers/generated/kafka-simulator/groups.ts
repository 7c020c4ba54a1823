import { isAborted, isPending, type SimulatedLogEntry } from "./log.ts"
import { ok, refused, type SimulatedResponse } from "./recorder.ts"
import { admit, type Transaction } from "./transactions.ts"
import type { Task, World } from "./world.ts"

/** A classic group, and its part of `__consumer_offsets`. */
export interface Group {
  readonly name: string
  readonly partitions: readonly string[]
  /** Each record has the value `partition offset`. */
  readonly log: SimulatedLogEntry[]
  /** The current process of each member. */
  readonly members: Map<string, string>
  generation: number
  assignment: ReadonlyMap<string, readonly string[]>
}

/** Who commits, and in which generation it believes to be. */
export interface Membership {
  readonly member: string
  readonly process: string
  readonly generation: number
}

export interface Position {
  readonly partition: string
  readonly offset: number
}

export function newGroup(name: string, partitions: readonly string[]): Group {
  return { name, partitions, log: [], members: new Map(), generation: 0, assignment: new Map() }
}

/** Begins new generations. A member that gets nothing has been removed, or was too slow, and does not know yet. */
export function* rebalance(world: World, group: Group): Task {
  for (let round = 0; round < 6; round++) {
    yield 5 + world.below(round === 0 ? 5 : 250)
    const members = [...group.members.keys()]
    const owners = group.partitions.map(() => world.pick(members))
    const shareOf = (member: string): readonly string[] =>
      group.partitions.filter((_, at) => owners[at] === member || world.errs("assigns a partition twice", 20))
    group.assignment = new Map(members.map((member) => [member, shareOf(member)]))
    group.generation++
  }
}

export const isCurrent = (group: Group, { member, process, generation }: Membership): boolean =>
  generation === group.generation && group.members.get(member) === process

/** The coordinator checks the generation, but neither who owns the partition nor that the offset rises. */
export function commitOffset(
  world: World,
  group: Group,
  { partition, offset }: Position,
  membership: Membership | undefined,
  transaction?: Transaction,
): SimulatedResponse | undefined {
  if (membership && !isCurrent(group, membership) && !world.errs("takes offsets of removed members"))
    return refused("ILLEGAL_GENERATION")
  const admitted = transaction === undefined ? ok : admit(world, transaction, group.log)
  if (admitted?.type !== "ok" || world.errs("forgets an offset", 50)) return admitted
  world.note("a committed offset falls", offset < offsetIn(world, group.log, partition))
  group.log.push({ value: `${partition} ${offset}`, transaction })
  return ok
}

/** The offset of the current coordinator, or of one that was replaced and has not noticed. That has at least `known` entries. */
export function committedOffset(
  world: World,
  { log }: Group,
  partition: string,
  isReplaced: boolean,
  known = 0,
): number {
  const current = offsetIn(world, log, partition)
  if (world.errs("invents an offset", 20)) return current + 1
  const offset = isReplaced
    ? offsetIn(world, log.slice(0, known + world.below(log.length - known + 1)), partition)
    : current
  world.note("a replaced coordinator answers with an old offset", offset !== current)
  return offset
}

/** Consumers wait while a transaction may still change the offset. A forgotten marker does not hold them up. */
export const isStable = ({ log }: Group, partition: string): boolean =>
  !log.some((one) => isOf(one, partition) && isPending(log, one) && !one.transaction?.isComplete)

const isOf = ({ value }: SimulatedLogEntry, partition: string): boolean => value?.startsWith(`${partition} `) === true

/** The later record wins, whenever its transaction commits. */
function offsetIn(world: World, log: readonly SimulatedLogEntry[], partition: string): number {
  const last = log.findLast(
    (one) =>
      isOf(one, partition) &&
      (!isPending(log, one) || world.errs("shows pending offsets")) &&
      (!isAborted(log, one) || world.errs("applies aborted offsets")),
  )
  return Number(last?.value?.split(" ")[1] ?? -1)
}
