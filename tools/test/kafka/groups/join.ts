// Runs a rebalance of a classic group. JoinGroup blocks until all members have joined, so one request of the model
// becomes concurrent requests of several members.

import type { StrictResponse } from "../../../strict/core/exchange.ts"
import {
  type ClassicOperations,
  type JoiningMember,
  type JoinRound,
  metadataOf,
} from "../../../strict/kafka/operations/groups.ts"
import type { KafkaResponses } from "../../../wire/kafka/messages.ts"
import type { ClusterConstraints } from "../constraints/constraints.ts"
import type { KafkaRunLink } from "../link.ts"
import { toRejection } from "../refusal.ts"
import type { TestedGroup } from "./group.ts"
import { decodeLabel, encodeLabel } from "./labels.ts"
import { allUnlessRefused, heartbeat, leave, protocolType } from "./member.ts"

/**
 * Milliseconds that the first join of a group may wait for more members. No join waits beyond its rebalance timeout.
 */
const initialDelay = ({ settings, sessionTimeout }: ClusterConstraints): number =>
  settings.areHidden ? sessionTimeout : Math.max(3000, ...settings.numbers("group.initial.rebalance.delay.ms"))

interface Joined extends Pick<JoinRound, "idRequired"> {
  readonly name: string
  readonly answer: KafkaResponses["JoinGroup"]
}

/** Joins as a client does: again with the id that the first response gives. */
function join(
  link: KafkaRunLink,
  group: TestedGroup,
  member: JoiningMember,
  channel: number,
): Promise<StrictResponse<Joined>> {
  const { name, instance, rebalanceTimeout } = member
  const { constraints } = link.brokers
  const sessionTimeoutMs = constraints.sessionTimeout
  // Version 1 added the rebalance timeout, and version 5 the instance id.
  let minVersion = 0
  if (rebalanceTimeout !== undefined) minVersion = 1
  if (instance !== undefined) minVersion = 5
  const sendOptions = { minVersion, channel: `member ${channel}`, waits: initialDelay(constraints) }
  // From version 4 on, a new dynamic member must first get MEMBER_ID_REQUIRED (KIP-394). Only then does the result
  // report `idRequired`.
  const needsId = !group.memberIds.has(name) && instance === undefined && link.version("JoinGroup", sendOptions) >= 4
  const send = async (broker: number): Promise<KafkaResponses["JoinGroup"]> => {
    const request = {
      ...group.identify(member),
      sessionTimeoutMs,
      rebalanceTimeoutMs: rebalanceTimeout ?? sessionTimeoutMs,
      protocolType,
      protocols: member.protocols.map((one) => ({ name: one, metadata: encodeLabel(metadataOf(member, one)) })),
    }
    const answer = await link.call(broker, "JoinGroup", request, sendOptions)
    if (answer.memberId !== "") {
      group.memberIds.set(name, answer.memberId)
      group.exits.set(name, (last) => leave(last, group, member))
    }
    return answer
  }
  const joined = group.ask<StrictResponse<Joined>>(link, async (broker) => {
    const first = await send(broker)
    const idRequired = toRejection(first.errorCode)?.error === "MEMBER_ID_REQUIRED"
    const answer = idRequired ? await send(broker) : first
    return toRejection(answer.errorCode) ?? { name, answer, ...(needsId && { idRequired }) }
  })
  group.joins.push(joined)
  return joined
}

/**
 * Merges the JoinGroup responses of one rebalance. It lists the distinct generations, leaders and protocols, so that
 * the model can check that all members got the same ones.
 */
async function mergeJoinResponses(
  group: TestedGroup,
  joins: readonly Promise<StrictResponse<Joined>>[],
): Promise<StrictResponse<JoinRound>> {
  const joined = await allUnlessRefused(joins)
  if ("error" in joined) return joined
  const distinct = <Value>(of: (answer: KafkaResponses["JoinGroup"]) => Value): Value[] => [
    ...new Set(joined.map(({ answer }) => of(answer))),
  ]
  const generations = distinct(({ generationId }) => generationId)
  if (generations.length > 1) return { generations }
  const leaders = distinct(({ leader }) => group.nameOf(leader))
  const leading = joined.find(({ name }) => leaders.length === 1 && leaders[0] === name)
  const entries = leading?.answer.members.map(({ memberId, metadata }) => [
    group.nameOf(memberId),
    decodeLabel(metadata),
  ])
  const idRequired = joined[0]?.idRequired
  return {
    generations,
    leaders,
    ...(entries && {
      protocols: distinct(({ protocolName }) => protocolName ?? ""),
      metadata: Object.fromEntries(entries),
    }),
    ...(idRequired !== undefined && { idRequired }),
  }
}

/**
 * Runs one rebalance. `member` joins, and the `others` rejoin once a heartbeat in the old `generation` gets an error.
 * `othersAlerted` in the result says whether that error came.
 */
export async function joinRound(
  link: KafkaRunLink,
  group: TestedGroup,
  { member, others, generation }: Omit<ClassicOperations["joinGroup"]["request"], "group">,
): Promise<StrictResponse<JoinRound>> {
  group.isClassic = true
  // All connections are opened first, because a broker may keep a new one waiting, and that must not count as time of
  // the rebalance.
  await group.ask(link, async (broker) => {
    for (let channel = 0; channel <= others.length; channel += 1) await link.connection(broker, `member ${channel}`)
    return {}
  })
  const first = join(link, group, member, 0)
  const [watcher] = others
  if (watcher === undefined) return mergeJoinResponses(group, [first])

  let isAnswered = false
  void Promise.allSettled([first]).then(() => {
    isAnswered = true
  })
  const end = performance.now() + link.brokers.timeout / 2
  const { error } = await link.until(
    () => heartbeat(link, group, { ...watcher, epoch: generation }, { isAuxiliary: true }),
    (answer) => answer.error !== undefined || isAnswered || performance.now() > end,
  )
  const othersAlerted = error !== undefined
  if (!othersAlerted && !isAnswered) return { othersAlerted }
  const later = othersAlerted ? others.map((other, index) => join(link, group, other, index + 1)) : []
  const round = await mergeJoinResponses(group, [first, ...later])
  return { ...round, othersAlerted }
}
