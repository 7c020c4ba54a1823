import type { Awaitable, ImplementationReport, QuorumSetup, ReadResult, WriteResult } from "./types.ts"

/** What a protocol assumes about its clocks and its network. */
export interface NodeTiming {
  /** The longest election timeout, in ticks. About 10 is fastest. */
  readonly electionTicks: number
  /** Set it if each link is a connection, such as TCP, that does not reorder messages. */
  readonly orderedLinks?: boolean | undefined
  /** Whether a message can arrive twice. An ordered link repeats only its last one. Default: true, unless links are ordered. */
  readonly repeatsMessages?: boolean | undefined
  /** Set it if safety depends on time, as with leases. All nodes then get the same ticks. */
  readonly synchronizedClocks?: boolean | undefined
  /** Set it if followers learn of a commit only with the next write. The client of a recovery then goes on writing. */
  readonly commitsWithNextWrite?: boolean | undefined
}

/** A step of the adapter's own, such as a request for a snapshot. An application must be free to take it at any time. */
export interface CustomStep {
  /** The role of the node that gets it. Default: any. */
  readonly at?: "leader" | "follower" | "any" | undefined
  /** Set it if the step is about another node. */
  readonly hasTarget?: boolean | undefined
}

/** What an adapter says about its library. */
export interface NodeSettings extends NodeTiming {
  /** The names of each node's local queues, such as one for its disk and one for its state machine. */
  readonly queues?: readonly string[] | undefined
  /** By name. A node takes them with its method `customStep`. */
  readonly customSteps?: Readonly<Record<string, CustomStep>> | undefined
  /** With 1, a default check also starts with a single node, and removes all voters but one. Default: 2. */
  readonly minVoters?: number | undefined
  /** Set it if a node may forget its vote once it knows the leader of that epoch, as in Kafka. It must still not vote again. */
  readonly leaderReplacesVote?: boolean | undefined
  /** Claims that a follower or a learner serves each read that it does not reject. */
  readonly followerReads?: boolean | undefined
  /** Claims that a node which cannot win an election neither raises its epoch nor deposes a leader. */
  readonly preVote?: boolean | undefined
  /** Claims that a leader steps down if it does not hear from a majority. */
  readonly checkQuorum?: boolean | undefined
}

/** Connects the nodes of a consensus library to Quorate, which owns their network and their clocks. */
export interface NodeAdapter<Message = unknown> extends NodeSettings {
  readonly subject: "nodes"
  /** Starts a node, or restarts it from its disk. */
  startNode(host: NodeHost<Message>): Awaitable<SteppedNode<Message>>
}

/** All that a node may use of its surroundings. */
export interface NodeHost<Message = unknown> {
  /** From 1. */
  readonly id: number
  /** The voters at the start of the run. A node that will be added is not among them. */
  readonly voters: readonly number[]
  /** Returns what `create` returned at this node's first start. Keep there what survives a crash. */
  disk<Disk>(create: () => Disk): Disk
  /** Like `Math.random`, but the same in a replay. */
  random(): number
  /** Nobody may change the message afterwards. The first word of `label` is its type. */
  send(to: number, message: Message, label: string): void
  /** Runs `work` in a later step of this node, after the earlier items of that queue. A crash empties the queue. */
  enqueue(queue: string, work: () => unknown, label?: string): void
}

/** What Raft's own invariants are about. The names are those of the Raft paper, and entries count from 1. */
export interface RaftState {
  /** The node that has its vote in the status's epoch. 0, null or absent if it has not voted. */
  readonly votedFor?: number | null | undefined
  /** The last entry that is compacted. Default: 0. */
  readonly snapshotIndex?: number | undefined
  /** The term of that entry, if the node knows it. */
  readonly snapshotTerm?: number | undefined
  /** The term of each entry after `snapshotIndex`. Internal entries count too, such as changes of the voters. */
  readonly terms: readonly number[]
  /** The last entry that survives a power loss. Default: the last one of the log. */
  readonly storedIndex?: number | undefined
  readonly commitIndex: number
  /** At a leader: by the id of a node, the last entry that counts as stored there. */
  readonly matchIndex?: Readonly<Record<number, number>> | undefined
}

export interface NodeStatus {
  readonly role: "leader" | "candidate" | "follower"
  /** Raft calls it the term. */
  readonly epoch: number
  /** The written values that the node has applied, in order. */
  readonly committed: readonly number[]
  /** The voters as the node knows them. Needed with the steps that change them. */
  readonly voters?: readonly number[] | undefined
  /** The nodes that get the log without voting. Needed with `addLearner`. */
  readonly learners?: readonly number[] | undefined
  /** A few words for unusual states of the node, such as "snapshot pending". Runs prefer events at such a node. No rule reads them. */
  readonly features?: readonly string[] | undefined
  /** True from its restart until its peers have restored its state. It counts as failed meanwhile, but must recover in the end. */
  readonly recovering?: boolean | undefined
  /** One line for people, such as the log. A counterexample shows it, and no rule reads it. */
  readonly text?: string | undefined
  /** With it, a wrong state is a violation at once, and not only if a client comes to see its consequences. */
  readonly raft?: RaftState | undefined
}

/** One running node. No method waits for a message or for time. A client's response may come in any later step, or never. */
export interface SteppedNode<Message = unknown> {
  tick(): unknown
  receive(message: Message, from: number): unknown
  write(value: number, respond: (result: WriteResult) => void): unknown
  status(): Awaitable<NodeStatus>
  read?(respond: (result: ReadResult) => void): unknown
  /** The process ends, and its disk stays. It may do nothing, because `startNode` follows. */
  crash?(): unknown
  /** A crash that also loses what was not synced. */
  powerLoss?(): unknown
  /** Takes a snapshot, and compacts the log. */
  snapshot?(): unknown
  transferLeadership?(target: number): unknown
  addVoter?(target: number): unknown
  removeVoter?(target: number): unknown
  /** Adds and removes voters in one atomic change, as with joint consensus. */
  changeVoters?(add: readonly number[], remove: readonly number[]): unknown
  /** The node stays a learner until `addVoter` or `changeVoters` names it. */
  addLearner?(target: number): unknown
  /** Takes one of the adapter's `customSteps`. */
  customStep?(name: string, target: number | undefined): unknown
  /** With `orderedLinks`: the connection to this node has broken, and there is a new one. */
  reconnect?(target: number): unknown
  /** Ends the run. */
  stop?(): unknown
}

/** Names a message so that it can be found again after other events are removed. */
export interface MessageName {
  readonly from: number
  readonly type: string
  /** The `id` of the event that sent it. */
  readonly sentIn: number
  /** Among the messages with the same name, from 0. */
  readonly position: number
}

/** Something happens at one node. Then the messages that it causes travel among that node and its `peers`. All others stay in the network. */
export interface NodeEvent {
  readonly id: number
  readonly op:
    | "elect"
    | "timeout"
    | "wait"
    | "write"
    | "read"
    | "deliver"
    | "flush"
    | "disconnect"
    | "crash"
    | "powerLoss"
    | "snapshot"
    | "transferLeadership"
    | "addVoter"
    | "removeVoter"
    | "changeVoters"
    | "addLearner"
    | "customStep"
    | "hold"
    | "release"
    | "recover"
  readonly node: number
  readonly peers: readonly number[]
  /** 1 delivers the first messages, 2 also their responses, and so on. For `elect`, they count from the win. All if it is absent. */
  readonly hops?: number | undefined
  /** A seed for the order and the delays of those messages. */
  readonly jitter?: number | undefined
  /** The types of message that travel. Others stay in the network, as large ones do on a channel of their own. All if it is absent. */
  readonly only?: readonly string[] | undefined
  /** The new leader, the node to add or remove, or the other node of a custom step. */
  readonly target?: number | undefined
  /** For `changeVoters`: the voters to add and to remove. */
  readonly add?: readonly number[] | undefined
  readonly remove?: readonly number[] | undefined
  /** For `customStep`: its name in the setting `customSteps`. */
  readonly name?: string | undefined
  /** For `hold` and `release`. */
  readonly queue?: string | undefined
  /** For `deliver`: the old messages that arrive. */
  readonly messages?: readonly MessageName[] | undefined
  /**
   * For `wait`, the ticks. For `write`, the writes. For `release`, the items that pass before the queue is held again.
   * For `recover`, the election timeouts for which the leader must stay. For other events, the rounds of messages, with
   * a heartbeat between them. Default: 1, all for `release`, and none for `recover`.
   */
  readonly count?: number | undefined
  /** For a crash: the messages of the node's last step have not left it yet. */
  readonly beforeSending?: boolean | undefined
  /** For `addVoter`: the new node first gets time to catch up, and a leader that does not add it is asked again. */
  readonly catchUp?: boolean | undefined
  /** For `elect`: time also passes at voters that reply and stay in an older epoch, and not only at silent ones. */
  readonly expiresLeases?: boolean | undefined
  /** For `recover`: the client stops writing once a write is acknowledged in the leader's epoch. */
  readonly idle?: boolean | undefined
  /** For `recover`: the links, from one node to another, that stay cut. The nodes outside the event's majority then run too. */
  readonly cut?: readonly (readonly [from: number, to: number])[] | undefined
  /** For `recover`: the requests that must succeed after the write, in this order. */
  readonly finishes?:
    | readonly ("read" | "transferLeadership" | "addLearner" | "addVoter" | "changeVoters" | "removeVoter")[]
    | undefined
  /** For `recover`: this node gets only each third tick while it does not lead, until a write is acknowledged. */
  readonly slowClock?: number | undefined
  /** For `recover`: the second hop of each attempt to read arrives in reverse order. */
  readonly reordersReads?: boolean | undefined
}

/** All that is needed to repeat a run. */
export interface NodeRun extends QuorumSetup {
  readonly subject: "nodes"
  readonly events: readonly NodeEvent[]
}

export interface DeliveredMessage {
  readonly from: number
  readonly to: number
  readonly label: string
  /** The row of the timeline in which it was sent. */
  readonly sentIn: number
  /** Alike messages of one event are listed once. */
  readonly count: number
}

/** The start or an event, in sentences, and the status of each node after it. */
export interface NodeTimelineRow {
  readonly event: string
  readonly messages: readonly DeliveredMessage[]
  readonly nodes: readonly NodeStatus[]
}

export type NodeReport = ImplementationReport<NodeRun, NodeTimelineRow>
