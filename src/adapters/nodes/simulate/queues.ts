// The local queues of the nodes, such as the writes that wait for a disk. The adapter keeps the items, and this file their labels.
//
// Invariants: a queue keeps its order, and loses items only when its node crashes. Between two batches of steps, only a held queue has any.

import type { NodeStep } from "../../protocol/steps.ts"

export interface LocalQueue {
  readonly node: number
  readonly name: string
  readonly labels: string[]
  isHeld: boolean
  /** Set from the end of a hold until the queue is empty. */
  isCatchingUp: boolean
}

export class LocalQueues {
  readonly #all: LocalQueue[] = []

  get(node: number, name: string): LocalQueue {
    const known = this.#all.find((queue) => queue.node === node && queue.name === name)
    if (known !== undefined) return known
    const queue = { node, name, labels: [], isHeld: false, isCatchingUp: false }
    this.#all.push(queue)
    return queue
  }

  isIdle(node: number): boolean {
    return this.#all.every((queue) => queue.node !== node || queue.labels.length === 0)
  }

  listHeld(): readonly LocalQueue[] {
    return this.#all.filter(({ isHeld }) => isHeld)
  }

  release(queue: LocalQueue): void {
    queue.isHeld = false
    queue.isCatchingUp = true
  }

  /** A step for each item that nothing holds back. A queue that was held is slower than the others, so its items go one by one. */
  listDueSteps(): readonly NodeStep[] {
    const steps: NodeStep[] = []
    let slow: LocalQueue | undefined
    for (const queue of this.#all) {
      if (queue.labels.length === 0) queue.isCatchingUp = false
      else if (queue.isHeld) continue
      else if (queue.isCatchingUp) slow ??= queue
      else for (const _ of queue.labels) steps.push(toDequeue(queue))
    }
    return steps.length === 0 && slow !== undefined ? [toDequeue(slow)] : steps
  }

  /** A crash also ends a hold. */
  clear(node: number): void {
    for (const queue of this.#all.filter((one) => one.node === node)) {
      queue.labels.length = 0
      queue.isHeld = false
    }
  }
}

export const toDequeue = ({ node, name }: LocalQueue): NodeStep => ({ op: "dequeue", node, queue: name })

/** The name under which a check counts the runs in which something has entered a queue. */
export const countNameOfQueue = (queue: string): string => `queue ${queue}`
