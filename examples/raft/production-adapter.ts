// The same Raft as production libraries are used: it stores and applies asynchronously, changes its members, and tolerates cut links.

import type { NodeAdapter, NodeHost } from "quorate"
import { Disk } from "./disk.ts"
import { addLearner, enterJoint, listVoters } from "./members.ts"
import { type Bug, electionTicks, type Message, Raft } from "./raft.ts"

export const productionAdapter = (bug?: Bug): NodeAdapter<Message> => ({
  subject: "nodes",
  electionTicks,
  queues: ["disk", "apply"],
  minVoters: 1,
  preVote: true,
  checkQuorum: true,
  startNode(host) {
    const pipeline = new Pipeline(host, bug)
    const { disk, send, respond } = pipeline
    const raft = new Raft({ ...host, disk, send, bug, toleratesPartitions: true })
    const step =
      <Args extends unknown[]>(call: (...args: Args) => unknown) =>
      (...args: Args): void => {
        call(...args)
        pipeline.submit(raft.values)
      }
    const change = (add: readonly number[], remove: readonly number[]): void =>
      raft.changeMembers((members) => enterJoint(members, add, remove))
    return {
      tick: step(() => raft.tick()),
      receive: step((message, from) => raft.receive(message, from)),
      write: step((value, end) => raft.propose(value, () => respond(end, "acknowledged")) || end("rejected")),
      read: step((end) => raft.read((values) => respond(end, [...values])) || end("rejected")),
      crash() {},
      snapshot: step(() => raft.takeSnapshot()),
      transferLeadership: step((target) => raft.transferLeadership(target)),
      addLearner: step((target) => raft.changeMembers((members) => addLearner(members, target))),
      addVoter: step((target) => change([target], [])),
      removeVoter: step((target) => change([], [target])),
      changeVoters: step(change),
      status: () => ({
        role: raft.role,
        epoch: disk.term,
        committed: pipeline.applied,
        voters: listVoters(raft.members),
        learners: raft.members.learners,
        features: raft.members.outgoing ? ["joint"] : [],
        text: disk.log.text,
        raft: raft.describeState(pipeline.storedIndex),
      }),
    }
  },
})

/** A step's messages wait until its log is on the disk. Its responses then also wait for the state machine. */
class Pipeline {
  /** Raft changes the log in memory. A crash goes back to the one that the disk queue has last written. */
  readonly disk: Disk
  applied: readonly number[]
  readonly #host: NodeHost<Message>
  readonly #bug: Bug | undefined
  readonly #stored: { log: Disk["log"] }
  readonly #messages: [to: number, message: Message][] = []
  readonly #responses: (() => void)[] = []
  #submitted: { readonly log: Disk["log"]; readonly valueCount: number }
  #writeCount = 0

  constructor(host: NodeHost<Message>, bug: Bug | undefined) {
    const stored = host.disk(() => {
      const disk = new Disk()
      return { disk, log: disk.log }
    })
    this.#host = host
    this.#bug = bug
    this.#stored = stored
    this.disk = stored.disk
    this.disk.log = stored.log
    this.applied = stored.log.snapshot.values
    this.#submitted = { log: stored.log, valueCount: this.applied.length }
  }

  get storedIndex(): number {
    return this.disk.log.findLastSharedIndex(this.#stored.log)
  }

  readonly send = (to: number, message: Message): void => {
    if (this.#bug === "send-before-sync") this.#host.send(to, message, message.type)
    else this.#messages.push([to, message])
  }

  readonly respond = <Result>(end: (result: Result) => void, result: Result): void => {
    this.#responses.push(() => end(result))
  }

  /** Ends a step. */
  submit(values: readonly number[]): void {
    const { log } = this.disk
    const hasNewLog = log !== this.#submitted.log
    const messages = this.#messages.splice(0)
    const apply = this.#prepareApply(values)
    this.#submitted = { log, valueCount: values.length }
    const afterWrite = (): void => {
      for (const [to, message] of messages) this.#host.send(to, message, message.type)
      if (apply && this.#bug !== "apply-before-sync") this.#host.enqueue("apply", apply, "entries")
    }
    if (apply && this.#bug === "apply-before-sync") this.#host.enqueue("apply", apply, "entries")
    if (!hasNewLog && (this.#writeCount === 0 || (messages.length === 0 && !apply))) {
      afterWrite()
      return
    }
    const write = (): void => {
      this.#stored.log = log
      this.#writeCount -= 1
      afterWrite()
    }
    this.#writeCount += 1
    this.#host.enqueue("disk", write, hasNewLog ? "log" : "messages")
  }

  /** Undefined if there is nothing to apply. */
  #prepareApply(values: readonly number[]): (() => void) | undefined {
    const responses = this.#responses.splice(0)
    if (responses.length === 0 && values.length === this.#submitted.valueCount) return undefined
    const copy = [...values]
    return () => {
      this.applied = copy
      for (const respond of responses) respond()
    }
  }
}
