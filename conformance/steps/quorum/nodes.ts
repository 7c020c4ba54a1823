/** Kafka's `KafkaRaftClient`, several in one JVM. `QuorumDriver.java` makes the calls. */

import { join } from "node:path"
import { buildAdapter, javaCommand } from "../../../examples/kafka-raft/build.ts"
import { AdapterProgram } from "../../../src/adapters/connect/program.ts"
import type { VoterId } from "../../../src/model/kraft/quorum/voters.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { RefusedStep } from "../runner.ts"

export type Api = "Vote" | "BeginQuorumEpoch" | "EndQuorumEpoch" | "Fetch" | "ApiVersions"

/** A call on one node. `disk` counts the disks that a node has lost. */
export type Call = { readonly node: VoterId } & (
  | { readonly op: "crash" | "replaceDisk" | "append" | "resign" | "expireTimer" | "expireRequests" }
  | {
      readonly op: "boot"
      readonly disk: number
      readonly isDynamic: boolean
      readonly voters: readonly VoterId[]
      readonly bootstrapServers: readonly VoterId[]
    }
  | { readonly op: "losePower"; readonly keeps: number }
  | { readonly op: "addVoter" | "removeVoter"; readonly peer: VoterId; readonly disk: number }
  | { readonly op: "send"; readonly peer: VoterId; readonly api: Api }
  | { readonly op: "deliver"; readonly peer: VoterId; readonly losesResponse?: boolean; readonly batches?: number }
)

/** What a node shows. Offsets count batches, as those of the model do. */
export interface NodeStatus {
  readonly role: string
  /** The message of the last exception that has ended it. */
  readonly failure: string | null
  /** The epoch of each batch. */
  readonly log: readonly number[]
  readonly epoch?: number
  readonly vote?: VoterId | null
  readonly leader?: VoterId | null
  readonly highWatermark?: number | null
  readonly isActive?: boolean
  readonly voters?: readonly VoterId[]
}

interface CallsResult {
  readonly refusal: string | null
  readonly nodes: Readonly<Record<VoterId, NodeStatus>>
  readonly committed: number
}

export class KafkaNodes {
  /** As of the last call. */
  status: CallsResult["nodes"] = {}
  /** The highest high watermark that any node has had. */
  committed = 0
  #started: AdapterProgram | undefined

  get #program(): AdapterProgram {
    this.#started ??= new AdapterProgram(
      javaCommand(buildAdapter([join(packageRoot, "conformance/steps/quorum/java")]), { main: "QuorumDriver" }),
      () => {},
    )
    return this.#started
  }

  /** Drops all nodes, and gives these controllers empty disks. */
  async reset(controllers: readonly VoterId[]): Promise<void> {
    await this.#program.send("reset", { controllers })
    this.status = {}
  }

  async call(calls: readonly Call[]): Promise<void> {
    if (calls.length === 0) return
    this.#accept((await this.#program.send("calls", { calls })) as CallsResult)
  }

  /** From now on the nodes run on their own, and each reaches only its `peers`. No call may follow, except `wait`. */
  async release(nodes: readonly { readonly id: VoterId; readonly peers: readonly VoterId[] }[]): Promise<void> {
    await this.#program.send("release", { nodes })
  }

  /** Advances the clocks of the released nodes, and delivers their messages. */
  async wait(ms: number): Promise<void> {
    this.#accept((await this.#program.send("wait", { ms })) as CallsResult)
  }

  #accept({ refusal, nodes, committed }: CallsResult): void {
    this.status = { ...this.status, ...nodes }
    this.committed = committed
    if (refusal !== null) throw new RefusedStep(refusal)
  }

  async close(): Promise<void> {
    await this.#started?.close()
  }
}
