// Lets the node objects of a `NodeAdapter` respond to the same requests as a program does.

import { mixHash } from "../../engine/index.ts"
import { newSeededRandom } from "../../engine/random/generate/chance.ts"
import { upTo } from "../../model/up-to.ts"
import { cached, isRecord } from "../../support/collections.ts"
import { QuorateError } from "../../support/errors.ts"
import { normaliseName } from "../../support/nearest.ts"
import { type AdapterConnection, AdapterError, describeThrown, NodeFailure } from "../protocol/connection.ts"
import type { NodeAdapter, NodeHost, SteppedNode } from "../protocol/node-types.ts"
import { listDeclaredOperations, type NodeStep, optionalOperations, parseSettings } from "../protocol/steps.ts"
import type { QuorumSetup } from "../protocol/types.ts"
import { checkStatusKeys, copyList, copyRaftState } from "./in-process-status.ts"

export function connectNodes(adapter: NodeAdapter): AdapterConnection {
  const { subject, startNode: _, ...fields } = adapter
  const settings = parseSettings(fields, (problem) => new QuorateError("USAGE", `the adapter: ${problem}`))
  const declared = ["boot", ...listDeclaredOperations(settings)]
  const unusedStatusKeys = new Set<string>()
  let cluster: NodeCluster | undefined
  return {
    subject,
    settings,
    isProgram: false,
    unusedStatusKeys,
    has: (op) => declared.includes(op) || cluster?.has(op) === true,
    send(op, given) {
      if (op === "steps") return cluster?.takeSteps(given.steps as readonly NodeStep[])
      if (op === "stop") return cluster?.stop()
      // The only other operation is `start`.
      cluster = new NodeCluster(adapter, given as unknown as QuorumSetup, unusedStatusKeys)
      return undefined
    },
  }
}

/**
 * The errors that stay errors of the adapter. A wrong name or type is as likely in the adapter as in the library, so it
 * is no evidence against a node.
 */
const mistakeNames = ["TypeError", "ReferenceError", "SyntaxError"]

/** What a node has queued: the work by the name of its queue, and the items that no step has reported yet. */
interface NodeQueues {
  readonly work: Map<string, (() => unknown)[]>
  readonly unreported: unknown[]
}

class NodeCluster {
  readonly #adapter: NodeAdapter
  readonly #setup: QuorumSetup
  readonly #unusedKeys: Set<string>
  readonly #hosts = new Map<number, NodeHost>()
  readonly #nodes = new Map<number, SteppedNode>()
  /** By node: what it has sent since its last step ended. */
  readonly #outboxes = new Map<number, unknown[]>()
  readonly #queues = new Map<number, NodeQueues>()
  readonly #responses: unknown[] = []

  constructor(adapter: NodeAdapter, setup: QuorumSetup, unusedKeys: Set<string>) {
    this.#unusedKeys = unusedKeys
    this.#adapter = adapter
    this.#setup = setup
  }

  /** Whether a node has the method. By default, node 1 stands for all nodes. */
  has(op: string, node = this.#nodes.get(1)): boolean {
    return typeof node?.[op as keyof SteppedNode] === "function"
  }

  async stop(): Promise<void> {
    for (const node of this.#nodes.values()) await node.stop?.()
  }

  async takeSteps(steps: readonly NodeStep[]): Promise<readonly unknown[]> {
    const outputs: unknown[] = []
    try {
      for (const step of steps) {
        await this.#call(step)
        const status =
          step.op === "crash" || step.op === "powerLoss" ? undefined : await this.#nodes.get(step.node)?.status()
        if (isRecord(status)) checkStatusKeys(status, this.#unusedKeys)
        const { role, epoch, committed, voters, learners, features, recovering, text, raft } = status ?? {}
        const sent = this.#outboxes.get(step.node)?.splice(0)
        outputs.push({
          role,
          epoch,
          committed: copyList(committed),
          voters: copyList(voters),
          learners: copyList(learners),
          features: copyList(features),
          recovering,
          text,
          raft: copyRaftState(raft),
          sent,
          enqueued: this.#queues.get(step.node)?.unreported.splice(0),
          responses: this.#responses.splice(0),
        })
      }
    } catch (error) {
      if (error instanceof AdapterError || mistakeNames.includes((error as Error | undefined)?.name ?? "")) throw error
      throw new NodeFailure(describeThrown(error), { cause: error })
    }
    return outputs
  }

  #call(step: NodeStep): unknown {
    const { op, node: id, from = 0, message, request = 0, target = 0 } = step
    if (op === "boot") return this.#boot(id)
    const node = this.#nodes.get(id) as SteppedNode
    const respond = (result: unknown): void => {
      this.#responses.push({ request, result: copyList(result) })
    }
    if (op === "receive") return node.receive(message, from)
    if (op === "write") return node.write(request, respond)
    if (op === "read") return node.read?.(respond)
    if (op === "dequeue")
      return this.#queues
        .get(id)
        ?.work.get(step.queue ?? "")
        ?.shift()?.()
    if (op === "customStep") return node.customStep?.(step.name ?? "", step.target)
    if (op === "changeVoters") return node.changeVoters?.([...(step.add ?? [])], [...(step.remove ?? [])])
    return op === "tick" || op === "crash" || op === "powerLoss" || op === "snapshot"
      ? node[op]?.()
      : node[op]?.(target)
  }

  async #boot(id: number): Promise<void> {
    this.#queues.delete(id)
    const node = await this.#adapter.startNode(cached(this.#hosts, id, () => this.#createHost(id)))
    const custom = Object.keys(this.#adapter.customSteps ?? {}).length > 0 ? ["customStep"] : []
    const missing = ["tick", "receive", "write", "status", ...custom].find((op) => !node || !this.has(op, node))
    if (missing) throw new AdapterError("startNode", `expected a node with the method ${missing}`)
    if (custom.length === 0 && this.has("customStep", node))
      throw new AdapterError(
        "startNode",
        "the node has the method customStep, so list its steps in the setting customSteps",
      )
    if (this.#nodes.size === 0) refuseMisspeltSteps(node)
    this.#nodes.set(id, node)
  }

  #createHost(id: number): NodeHost {
    const source = newSeededRandom(mixHash(this.#setup.seed, id))
    const outbox = cached(this.#outboxes, id, (): unknown[] => [])
    let disk: unknown
    return {
      id,
      voters: [...upTo(this.#setup.nodes)],
      disk<Disk>(create: () => Disk): Disk {
        disk ??= create()
        return disk as Disk
      },
      random: () => source.nextInt(0, 2 ** 31 - 1) / 2 ** 31,
      send(to, message, label) {
        outbox.push({ to, message, label })
      },
      enqueue: (queue, work, label) => {
        if (typeof work !== "function")
          throw new AdapterError("enqueue", "expected the name of a queue, and a function")
        const queues = cached(this.#queues, id, (): NodeQueues => ({ work: new Map(), unreported: [] }))
        cached(queues.work, queue, (): (() => unknown)[] => []).push(work)
        queues.unreported.push({ queue, label })
      },
    }
  }
}

/** A node may have other methods. But one such as `powerloss` was meant as a step, and the check would do without that. */
function refuseMisspeltSteps(node: SteppedNode): void {
  for (const op of optionalOperations.filter((one) => node[one] === undefined)) {
    const key = Object.keys(node).find((one) => one !== op && normaliseName(one) === normaliseName(op))
    if (key !== undefined) throw new AdapterError("startNode", `unknown method ${key}; did you mean ${op}?`)
  }
}
