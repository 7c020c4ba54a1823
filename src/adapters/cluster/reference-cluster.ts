import * as z from "zod"
import { QuorateError } from "../../support/errors.ts"
import { formatData } from "../../support/text.ts"
import { checkOptions } from "../../support/validate.ts"
import type { WriteResult } from "../protocol/types.ts"
import { listEventNodes, noActiveFaults, type ResolvedEvent, updateFaults, whyEventImpossible } from "./events.ts"
import {
  clusterSizeSchema,
  getPartitionModel,
  type PartitionModel,
  type ReferenceClusterOptions,
  readCommitted,
  type SettledPartition,
  toWriteResult,
} from "./partition-model.ts"

/** It accepts the `seed` of an adapter's setup, although it has no randomness. */
const optionsSchema = z
  .strictObject({ nodes: clusterSizeSchema, minInsyncReplicas: z.int().min(1), kafka: z.string(), seed: z.int() })
  .partial()

/**
 * One partition of the Kafka model, without sockets or a clock. Each call returns once the cluster has settled, and an
 * impossible call throws. It can be the model of `fc.commands`.
 *
 * @example
 * const cluster = new ReferenceCluster<string>()
 * cluster.write("a") // "acknowledged"
 * cluster.crash(1)
 * cluster.leader() // 2
 * cluster.committed() // ["a"]
 */
export class ReferenceCluster<Value = number> {
  readonly #model: PartitionModel
  /** The model numbers its records from 1. */
  readonly #values: Value[] = []
  #partition: SettledPartition
  #faults = noActiveFaults

  constructor(options: ReferenceClusterOptions = {}) {
    checkOptions(optionsSchema, options)
    this.#model = getPartitionModel(options)
    this.#partition = this.#model.initial
  }

  /** Writes with acks=all, by default to the leader. */
  write(value: Value, node: number | null = this.leader()): WriteResult {
    return this.#write("write", value, node)
  }

  writeAcks1(value: Value, node: number | null = this.leader()): WriteResult {
    return this.#write("writeAcks1", value, node)
  }

  /** The broker keeps its disk. */
  crash(node: number): void {
    this.#apply({ op: "crash", node })
  }

  restart(node: number): void {
    this.#apply({ op: "restart", node })
  }

  /** Cuts one broker off from the others and from the controller. Clients still reach it. */
  cut(node: number | readonly number[]): void {
    const nodes = [node].flat()
    if (nodes.length !== 1) throw new QuorateError("USAGE", `cut: expected one node, found ${formatData(nodes)}`)
    this.#apply({ op: "cut", nodes })
  }

  cutFromController(node: number): void {
    this.#apply({ op: "cutFromController", node })
  }

  cutFromBrokers(node: number): void {
    this.#apply({ op: "cutFromBrokers", node })
  }

  heal(): void {
    this.#apply({ op: "heal" })
  }

  setMinIsr(count: number): void {
    checkOptions(optionsSchema, { minInsyncReplicas: count ?? null })
    this.#apply({ op: "setMinIsr", count })
  }

  setUncleanElection(enabled: boolean): void {
    if (typeof enabled !== "boolean")
      throw new QuorateError("USAGE", `setUncleanElection: expected true or false, found ${formatData(enabled)}`)
    this.#apply({ op: "setUncleanElection", enabled })
  }

  /** Starts a reassignment. It completes once the new replicas are in sync. */
  reassign(nodes: readonly number[]): void {
    this.#apply({ op: "reassign", nodes })
  }

  leader(): number | null {
    return this.#partition.view.leader
  }

  /** In ascending order. */
  isr(): number[] {
    return [...this.#partition.view.isr]
  }

  /** The leader's values below its high watermark. Empty while there is no leader. */
  committed(): Value[] {
    return readCommitted(this.#partition).map((record) => this.#values[record - 1] as Value)
  }

  isRunning(node: number): boolean {
    return this.#model.nodes.includes(node) && !this.#faults.down.includes(node)
  }

  /** The broker that a network partition has cut off. */
  cutOff(): number | null {
    return this.#faults.cutOff[0] ?? null
  }

  #write(op: "write" | "writeAcks1", value: Value, node: number | null): WriteResult {
    if (node === null || this.#faults.down.includes(node)) return "rejected"
    this.#values.push(value)
    this.#apply({ op, node })
    return toWriteResult(this.#partition.response)
  }

  #apply(event: ResolvedEvent): void {
    const { nodes } = this.#model
    const strangers = listEventNodes(event).filter((node) => !nodes.includes(node))
    const obstacle =
      strangers.length > 0
        ? `expected a node from 1 to ${nodes.length}, found ${JSON.stringify(strangers[0])}`
        : whyEventImpossible(this.#faults, event)
    if (obstacle !== undefined) throw new QuorateError("USAGE", `${event.op}: ${obstacle}`)
    const next = this.#model.apply(this.#partition, event, this.#values.length)
    if (next.response !== "NONE" && !event.op.startsWith("write"))
      throw new QuorateError("USAGE", `${event.op}: Kafka rejects this with ${next.response}`)
    this.#partition = next
    this.#faults = updateFaults(this.#faults, event)
  }
}
