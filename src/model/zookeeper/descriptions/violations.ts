/**
 * Writes the sentence that says how a property of ZooKeeper is violated. A violated property returns a `where`, a
 * record that names the server, client or zxid concerned. The sentence is looked up by the property's name, or by
 * `where.what` if the property can be violated in several ways.
 */
import type { Where } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import type { Zxid } from "../data/zxid.ts"
import { leaderServer } from "../leaders.ts"
import type { Vote } from "../peer/state.ts"
import type { ZooKeeperState } from "../state.ts"
import { formatDisks, holdersOf } from "./commits.ts"
import { asSentence, formatServers, formatVote, formatZxid } from "./format.ts"
import { formatRivalQuorum } from "./rival-quorum.ts"
import { formatDifference } from "./trees.ts"

/** The state in which the property is violated, and the server, client and zxid of its `where`, already formatted. */
interface ViolationContext {
  readonly state: ZooKeeperState
  readonly where: Where
  readonly serverLabel: string
  readonly server: string
  readonly client: string
  readonly zxid: string
}

type Sentence = (place: ViolationContext) => string

/** Where a property of ZooKeeper is violated, as a sentence. Undefined for other properties. */
export function describeViolation(
  state: ZooKeeperState,
  where: Where,
  property: string,
  serverLabel: string,
): string | undefined {
  const sentence = byProperty[property] ?? (mixed.includes(property) ? byWhat[String(where.what)] : undefined)
  const server = `${serverLabel} ${where.server ?? where.leader}`
  const client = formatProcess(String(where.client))
  return (
    sentence && asSentence(sentence({ state, where, serverLabel, server, client, zxid: formatUnknownZxid(where.zxid) }))
  )
}

const formatUnknownZxid = (part: unknown): string => formatZxid(part as Zxid)

const byProperty: Readonly<Record<string, Sentence>> = {
  "applied-transactions-are-logged": ({ server, zxid }) =>
    `${server} serves data that includes transaction ${zxid}, which is not on its disk`,
  "followers-have-their-leaders-history": ({ server, zxid, where }) =>
    where.what === undefined
      ? `${server} keeps transaction ${zxid} in its log, although its leader's history lacks it`
      : `${server} has synchronised without the committed transaction ${zxid}, although its leader has it`,
  "followers-serve-what-is-decided": ({ server, zxid }) =>
    `${server} serves before it has applied transaction ${zxid}, which an earlier epoch has committed`,
  "remembered-transactions-have-no-gaps": ({ server, zxid }) =>
    `${server} lacks transaction ${zxid} among the committed ones that it keeps for others`,
  "messages-are-legal": ({ server, where }) => `${server} receives ${where.what}`,
  "servers-start-from-their-disks": ({ server, where }) => `${server} refuses to start, because ${where.what}`,
  "proposals-are-settled": ({ server, zxid }) => `${server} never commits its proposal ${zxid}`,
  "epochs-are-promised-once": ({ server, where }) =>
    `${server} accepts epoch ${where.epoch}, although it has promised to follow epoch ${where.before}`,
  "epochs-begin-with-a-majority": ({ server, where, serverLabel }) =>
    where.learner === undefined
      ? `${server} proposes or begins its epoch without a majority`
      : `${server} counts the epoch acknowledgement of ${serverLabel} ${where.learner}, which has a longer history`,
  "acknowledged-epochs-are-stored": ({ server, where }) =>
    `${server} acknowledges the leader of epoch ${where.epoch}, but its current epoch is still ${where.before}`,
  "proposed-epochs-are-new": ({ server, where, serverLabel }) =>
    `${server} proposes epoch ${where.epoch}, which is not new to ${serverLabel} ${where.learner}`,
  "leaders-are-joined-when-heard": ({ server, where, serverLabel }) =>
    `${server} keeps looking, although ${serverLabel} ${where.leader} says that it leads and has a majority in round ${where.round}`,
  "votes-only-improve": ({ server, where, serverLabel }) =>
    `${server} changes its vote from ${formatVote(where.from as Vote, serverLabel)} to the worse ${formatVote(where.to as Vote, serverLabel)}`,
  "majorities-have-a-leader": () => "a majority of the servers is running and connected, but has no leader",
  "syncs-are-fresh": ({ server, client, zxid }) =>
    `${server} responds to the sync of ${client} without transaction ${zxid}, which was committed before the sync`,
  "writes-keep-their-order": ({ server, client, zxid }) =>
    `${server} logs transaction ${zxid} after a write that ${client} has sent later`,
  "clients-never-go-back": ({ client, where }) =>
    `${client} has seen the state of ${formatUnknownZxid(where.from)}, and now sees that of ${formatUnknownZxid(where.to)}`,
  "up-to-date-servers-take-every-client": ({ client, server, where }) =>
    `${client} has seen ${formatUnknownZxid(where.seen)}, so ${server} would reject it at ${formatUnknownZxid(where.lastProcessed)}, the last committed transaction`,
  "one-client-holds-the-lock": ({ where }) =>
    `${joinWithAnd((where.clients as readonly string[]).map(formatProcess))} each believe that they hold the lock`,
  "ephemerals-have-a-session": ({ server, where }) =>
    `${server} has the ephemeral node ${where.path}, although session ${formatUnknownZxid(where.session)} has ended`,
  "sequential-names-are-new": ({ where }) =>
    `the leader rejects a sequential node, because the name ${where.path} that it chose exists already`,
}

/** The properties that can be violated in several ways, which their `what` tells apart. */
const mixed = [
  "acknowledged-writes-are-durable",
  "acknowledged-writes-survive",
  "no-split-brain-in-zookeeper",
  "leaders-are-voted-for",
  "servers-agree",
  "trees-converge",
  "ensemble-recovers",
  "watches-fire-once-and-first",
]

const onMinority: Sentence = ({ state, where, serverLabel, zxid }) => {
  const disks = formatDisks(state, where.zxid as Zxid, serverLabel)
  const rival = formatRivalQuorum(state, holdersOf(state, where.zxid as Zxid), serverLabel)
  return `transaction ${zxid} is committed, although it is on ${disks}${rival === undefined ? "" : `, and ${rival}`}`
}

/** Where servers have their own lists of members, a majority of one list is no quorum if the others have one too. */
const byMinority: Sentence = ({ state, server, where, serverLabel }) => {
  const { servers } = state
  const list = servers[Number(where.leader)]?.members
  const rival = formatRivalQuorum(state, (where.electors ?? []) as readonly number[], serverLabel)
  if (list !== undefined && rival !== undefined)
    return `${server} leads with a majority of its own list of members (${list}), but ${rival}`
  const needed = servers[1]?.seat === undefined ? "a majority" : "a quorum by the weights and groups"
  return `${server} leads with ${where.voters} of the votes, which is not ${needed}`
}

const pairIn = (where: Where): readonly number[] => where.servers as readonly number[]

const byWhat: Readonly<Record<string, Sentence>> = {
  "a leader is without it": ({ server, zxid }) => `${server} leads without transaction ${zxid}, which is committed`,
  "on no disk": ({ zxid }) =>
    `no server has transaction ${zxid} any more, although it is committed and only a minority has lost a disk`,
  "not on a majority": onMinority,
  "a minority commits": onMinority,
  "a minority": byMinority,
  "a minority elects": byMinority,
  "two leaders in an epoch": ({ server, where, serverLabel }) =>
    `${server} leads epoch ${where.epoch}, which ${serverLabel} ${where.rival} has led or accepted before`,
  back: ({ server, where }) => `${server} goes back to round ${where.round} to lead`,
  "one zxid, two transactions": ({ where, serverLabel, zxid }) =>
    `${formatServers(pairIn(where), serverLabel)} have different transactions with the zxid ${zxid}`,
  "a transaction is missing": ({ where, serverLabel, zxid }) =>
    `${serverLabel} ${pairIn(where)[1]} has skipped transaction ${zxid}, which ${serverLabel} ${pairIn(where)[0]} has applied`,
  "one zxid, two trees": (place) => `after transaction ${place.zxid}, ${formatTrees(place, pairIn(place.where))}`,
  "no leader": () => "the ensemble never gets a leader with a majority",
  "not serving": ({ server }) => `${server} never serves again`,
  "another leader": ({ server }) => `${server} continues as a second leader`,
  "another tree": (place) => formatTrees(place, [leaderServer(place.state) ?? 0, Number(place.where.server)]),
  "no session": ({ client }) => `${client} never gets a session`,
  "news before the event": ({ client, where }) => `${client} sees a change of ${where.path} before its watch fires`,
  "an event without a watch": ({ client, where }) => `${client} gets an event for ${where.path} without a watch`,
}

/** How the tree of the second server differs from that of the first. */
function formatTrees(
  { state: { servers }, serverLabel }: ViolationContext,
  [other = 0, id = 0]: readonly number[],
): string {
  const difference = servers[id] && servers[other] && formatDifference(servers[id].tree, servers[other].tree)
  return `${serverLabel} ${id} has ${difference}, unlike ${serverLabel} ${other}`
}
