import type { BrokerId } from "../../broker/index.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import type { PartitionRegistration } from "./partition.ts"

type Assignment = Pick<PartitionRegistration, "replicas" | "adding" | "removing" | "isr">
type Ends = KraftBehaviour["reassignmentEnds"]

/** Completes a reassignment once the replicas that it waits for are in sync (PartitionReassignmentReplicas). */
export function completeReassignment(assignment: Assignment, ends: Ends = "isrKept"): Assignment {
  const { replicas, adding, removing, isr } = assignment
  const stays = (broker: BrokerId): boolean => !removing.includes(broker)
  const left = replicas.filter(stays)
  const leftInSync = isr.filter(stays)
  const isRunning = adding.length > 0 || removing.length > 0
  const isDone =
    isRunning && leftInSync.length > 0 && requiredInIsr[ends](assignment, left).every((one) => leftInSync.includes(one))
  return isDone ? { replicas: left, adding: [], removing: [], isr: leftInSync } : assignment
}

/** The replicas that must be in the ISR before a reassignment is complete, given those that will be left. */
const requiredInIsr: Readonly<
  Record<Ends, (assignment: Assignment, left: readonly BrokerId[]) => readonly BrokerId[]>
> = {
  /** If more replicas leave than come, all that stay are needed, or the ISR would get smaller. */
  isrKept: ({ adding, removing }, left) => (adding.length < removing.length ? [...adding, ...left] : adding),
  allInSync: (_, left) => left,
  addedInSync: ({ adding }) => adding,
}
