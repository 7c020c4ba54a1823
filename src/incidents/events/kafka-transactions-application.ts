// The events of `transactions.application`: instances that read one input partition in a group. Each has the number of
// its producer.

import { noBroker, replicaName } from "../../model/broker/index.ts"
import { offsetsLog, type TxnLogEntries } from "../../model/transactions/entries.ts"
import { isIdle, isSubscribed } from "../../model/transactions/group/membership.ts"
import { hasPendingOffset } from "../../model/transactions/offsets/offsets-log.ts"
import { producerCall } from "../../model/transactions/transactions.ts"
import { FailedRequest, ImpossibleEvent, InvalidEvent, NeedlessEvent } from "../language/vocabulary.ts"
import type { KafkaDraft, KafkaWord } from "./kafka-arguments.ts"
import { endTransaction, offerFields, takeOrExplain } from "./kafka-transactions.ts"
import { offerCallers } from "./kafka-transactions-faults.ts"
import {
  explainBusy,
  explainOutage,
  findActingLeader,
  findNewestProducer,
  listProducers,
  requireProcess,
  requireUsable,
  resolveProducer,
  rulesOf,
  stateOf,
} from "./kafka-transactions-state.ts"
import { awaitResponse } from "./kafka-transactions-timing.ts"

/** The instance that an event names, or else the one that `choose` gives. */
function resolveMember(draft: KafkaDraft, word: string | undefined, choose: (draft: KafkaDraft) => number): number {
  if (rulesOf(draft)?.application === "none")
    throw new InvalidEvent("expected transactions.application exactly-once, commits-offsets or auto-commit, found none")
  return resolveProducer(draft, word, choose)
}

/** Of the running instances that treat themselves as the owner of the input partition, the one that has got it last. */
function findOwner(draft: KafkaDraft): number {
  const state = stateOf(draft)
  const generationOf = (member: number): number => state.members[member]?.generation ?? 0
  const owners = listProducers(state).filter((one) => isSubscribed(state, one) && state.members[one]?.isOwner)
  return owners.toSorted((a, b) => generationOf(b) - generationOf(a))[0] ?? findNewestProducer(draft)
}

/** A poll first joins the group and fetches the committed offset, if the consumer has no position. */
function poll(draft: KafkaDraft, member: number, action: "PollInput" | "PollInputAndAbort"): void {
  requireUsable(stateOf(draft), member)
  const hasPosition = (): boolean => stateOf(draft).members[member]?.position !== null
  if (!hasPosition()) draft.runRequest({ first: ["LearnAssignment", "FetchOffset"], until: hasPosition })
  takeOrExplain(draft, action, { member }, () => explainNoInput(draft, member))
  if (rulesOf(draft).application === "exactly-once") awaitResponse(draft, member)
}

function explainNoInput(draft: KafkaDraft, member: number): ImpossibleEvent {
  const state = stateOf(draft)
  const { isOwner, position = null, input = null } = state.members[member] ?? {}
  if (input !== null) return new ImpossibleEvent(`consumer ${member} is still processing input ${input}`)
  if (!isIdle(state, member)) return new ImpossibleEvent(explainBusy(state, member))
  if (!isOwner) return new NeedlessEvent(`consumer ${member} does not own the input partition`)
  if (position !== null)
    return new NeedlessEvent(
      `consumer ${member} is at the end of the input, at offset ${position} (transactions.inputs)`,
    )
  const log = state.replicas[replicaName(findActingLeader(state, offsetsLog) ?? noBroker, offsetsLog)]?.log ?? []
  const wait = hasPendingOffset(log as TxnLogEntries)
    ? "an open transaction has an offset of the group (UNSTABLE_OFFSET_COMMIT)"
    : "the group coordinator has not responded (REQUEST_TIMED_OUT)"
  const obstacle = explainOutage(state, offsetsLog) ?? wait
  return new FailedRequest(`consumer ${member} cannot fetch its offset, because ${obstacle}`)
}

function processInput(draft: KafkaDraft, word: string | undefined): void {
  const member = resolveMember(draft, word, findOwner)
  requireUsable(stateOf(draft), member)
  const isPolled = stateOf(draft).members[member]?.input !== null
  if (!isPolled) poll(draft, member, "PollInput")
  if (rulesOf(draft).application !== "exactly-once") {
    takeOrExplain(draft, "ProcessInput", { member }, () => new ImpossibleEvent(explainBusy(stateOf(draft), member)))
    awaitResponse(draft, member)
  }
  // If a write has failed, the application has aborted already.
  else if (isPolled || stateOf(draft).producers[member]?.transaction?.undecided) endTransaction(draft, member, "commit")
}

const reassigning = ["ReplaceOwner", "MoveInputPartition"]

function rebalance(draft: KafkaDraft, word: string | undefined): void {
  const state = stateOf(draft)
  const broker = findActingLeader(state, offsetsLog)
  const canGet = (member: number): boolean => reassigning.some((action) => draft.canStep(action, { member, broker }))
  const member = resolveMember(draft, word, () => listProducers(state).findLast(canGet) ?? 0)
  if (reassigning.some((action) => draft.tryStep(action, { member, broker }))) return
  const reason = draft.whyNoBudget("MoveInputPartition") ?? explainOutage(state, offsetsLog)
  if (reason !== undefined) throw new ImpossibleEvent(reason)
  if (member === 0) throw new ImpossibleEvent("the group has no other member. start-producer starts one")
  requireProcess(state, member)
  if (!isSubscribed(state, member)) throw new ImpossibleEvent(`consumer ${member} is not a member of the group`)
  throw new NeedlessEvent(`consumer ${member} owns the input partition already`)
}

export const applicationWords: readonly KafkaWord[] = [
  {
    usage: "process-input [PRODUCER]",
    about: "let the application process an input, and commit its offset; it polls first, unless it has an input",
    actions: ["PollInput", "ProcessInput", "CommitTransaction"],
    spends: [],
    apply: processInput,
    offer: offerFields(["PollInput", "ProcessInput"], "member"),
  },
  {
    usage: "poll-input [PRODUCER]",
    about:
      "let the application read an input, and pause; with exactly-once, an open transaction has its output and offset",
    actions: ["PollInput"],
    spends: [],
    apply: (draft, word) => poll(draft, resolveMember(draft, word, findOwner), "PollInput"),
    offer: offerFields(["PollInput"], "member"),
  },
  {
    usage: "abort-input [PRODUCER]",
    about: "let the exactly-once application read an input, write its output and offset, and abort",
    actions: ["PollInputAndAbort"],
    spends: ["applicationAborts"],
    apply(draft, word) {
      const member = resolveMember(draft, word, findOwner)
      const { application } = rulesOf(draft)
      if (application !== "exactly-once")
        throw new InvalidEvent(`expected transactions.application exactly-once, found ${application}`)
      poll(draft, member, "PollInputAndAbort")
    },
    offer: offerFields(["PollInputAndAbort"], "member"),
  },
  {
    usage: "rebalance [PRODUCER]",
    about: "assign the input partition to another instance; an owner that is busy learns of it at its next poll",
    actions: reassigning,
    spends: ["rebalances"],
    apply: rebalance,
    offer: offerFields(reassigning, "member"),
  },
  {
    usage: "time-out-offset-commit [PRODUCER]",
    about: "let the group coordinator give up on a commit outside transactions; only while it is not replicated",
    actions: ["TimeOutOffsetCommit"],
    spends: ["stateWriteTimeouts"],
    apply(draft, word) {
      const member = resolveMember(draft, word, findOwner)
      const reason = `no offset commit of consumer ${member} waits for replication`
      takeOrExplain(draft, "TimeOutOffsetCommit", { call: producerCall(member) }, () => new ImpossibleEvent(reason))
    },
    offer: offerCallers("TimeOutOffsetCommit"),
  },
]
