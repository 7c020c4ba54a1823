// Describes what an event would try, in terms that fit any protocol. The generator prefers events whose situation is new in their run.
//
// A situation is a text, and is known before the event runs. So no run depends on another, and a choice costs no step.

import type { NodeEvent } from "../../protocol/node-types.ts"
import type { SentMessage } from "../simulate/moving-messages.ts"
import type { Simulation } from "../simulate/simulation.ts"

/** Whether a node still claims to lead although another has won a later epoch. */
const isDeposed = (simulation: Simulation, id: number): boolean =>
  simulation.listLeaders().findIndex((leader) => leader.id === id) > 0

/** A node's role, whether it is deposed or lacks a committed value, the requests under way there, and its features. */
function describeNode(simulation: Simulation, id: number): string {
  const { role, committed, features = [] } = simulation.node(id).status
  const isBehind = committed.length < simulation.history.committed.length
  const open = simulation.listOpenRequests(id)
  const has = (op: string): boolean => open.some((request) => request.op === op)
  return `${role} ${isDeposed(simulation, id)} ${isBehind} ${has("write")} ${has("read")} ${features}`
}

/** The situations that one run has had. */
export class SeenSituations {
  readonly #simulation: Simulation
  readonly #seen = new Set<string>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  /** Whether no such event has come to a node in such a state. From now on it counts as seen. */
  addEvent({ op, node }: Pick<NodeEvent, "op" | "node">): boolean {
    return this.#add(`${op} ${describeNode(this.#simulation, node)}`)
  }

  /**
   * Whether any of these old messages makes a new situation. All of them then count as seen. A situation has the type of
   * the message, whether it is late or repeated, the role of its sender, how the two epochs compare, and the state of
   * the receiver.
   */
  addDeliveries(node: number, messages: readonly SentMessage[]): boolean {
    const receiver = describeNode(this.#simulation, node)
    const now = this.#simulation.node(node).status.epoch
    return messages
      .map(({ type, fate, role, epoch }) => this.#add(`${type} ${fate} ${role} ${Math.sign(epoch - now)} ${receiver}`))
      .includes(true)
  }

  #add(situation: string): boolean {
    const { size } = this.#seen
    return this.#seen.add(situation).size > size
  }
}
