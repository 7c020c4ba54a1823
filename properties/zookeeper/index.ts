import type { Property } from "../../src/engine/property.ts"
import type { Rules } from "../../src/model/rules.ts"
import type { ZooKeeperBehaviour, ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { replacesZabQuorum } from "../../src/model/zookeeper/quorums.ts"
import { acknowledgedWritesSurvive, writesSurviveWithAnyQuorum } from "./acknowledged-writes-survive.ts"
import { appliedTransactionsAreLogged } from "./applied-transactions-are-logged.ts"
import { clientsNeverGoBack } from "./clients-never-go-back.ts"
import { acknowledgedEpochsAreStored, epochsArePromisedOnce, epochsBeginWithAMajority } from "./discovery.ts"
import { acknowledgedWritesAreDurable } from "./durability.ts"
import { ephemeralsHaveASession } from "./ephemerals-have-a-session.ts"
import { followersHaveTheirLeadersHistory } from "./followers-have-their-leaders-history.ts"
import { followersServeWhatIsDecided } from "./followers-serve-what-is-decided.ts"
import {
  aCandidateGivesWay,
  aLivingClientIsExpired,
  anElectionIsRefused,
  anOldLeaderLingers,
  zooKeeperFailsOver,
} from "./goals.ts"
import { leadersAreJoinedWhenHeard } from "./leaders-are-joined-when-heard.ts"
import { leadersAreVotedFor } from "./leaders-are-voted-for.ts"
import { messagesAreLegal } from "./messages-are-legal.ts"
import { noSplitBrainInZooKeeper, noSplitBrainWithAnyQuorum } from "./no-split-brain-in-zookeeper.ts"
import { proposalsAreSettled } from "./proposals-are-settled.ts"
import { proposedEpochsAreNew } from "./proposed-epochs-are-new.ts"
import { rememberedTransactionsHaveNoGaps } from "./remembered-transactions-have-no-gaps.ts"
import { sequentialNamesAreNew } from "./sequential-names-are-new.ts"
import { serversAgree } from "./servers-agree.ts"
import { serversStartFromTheirDisks } from "./servers-start-from-their-disks.ts"
import { serverGoals, zabGoals } from "./synchronisation-goals.ts"
import { treesConverge } from "./trees-converge.ts"
import { votesOnlyImprove } from "./votes-only-improve.ts"
import { watchesFireOnceAndFirst } from "./watches-fire-once-and-first.ts"
import { writesKeepTheirOrder } from "./writes-keep-their-order.ts"

/** The properties of an ensemble, and the goals that a search must reach for a pass to mean something. */
export const zooKeeperProperties: readonly Property<ZooKeeperState>[] = [
  noSplitBrainInZooKeeper,
  leadersAreVotedFor,
  leadersAreJoinedWhenHeard,
  votesOnlyImprove,
  acknowledgedWritesSurvive,
  acknowledgedWritesAreDurable,
  serversAgree,
  proposedEpochsAreNew,
  messagesAreLegal,
  followersServeWhatIsDecided,
  followersHaveTheirLeadersHistory,
  appliedTransactionsAreLogged,
  rememberedTransactionsHaveNoGaps,
  serversStartFromTheirDisks,
  sequentialNamesAreNew,
  writesKeepTheirOrder,
  clientsNeverGoBack,
  ephemeralsHaveASession,
  watchesFireOnceAndFirst,
  proposalsAreSettled,
  treesConverge,
  zooKeeperFailsOver,
  aCandidateGivesWay,
  anElectionIsRefused,
  aLivingClientIsExpired,
  anOldLeaderLingers,
]

const withAnyQuorum = zooKeeperProperties.map(
  (property) =>
    [noSplitBrainWithAnyQuorum, writesSurviveWithAnyQuorum].find(({ name }) => name === property.name) ?? property,
)

/** The same, with more properties and goals for the finer levels of detail. */
export const createZooKeeperProperties = (
  { grain }: Pick<ZooKeeperBehaviour, "grain">,
  rules?: Rules,
): readonly Property<ZooKeeperState>[] => [
  ...(replacesZabQuorum(rules) ? withAnyQuorum : zooKeeperProperties),
  ...(grain === "atomic" ? [] : [epochsArePromisedOnce, epochsBeginWithAMajority, acknowledgedEpochsAreStored]),
  ...(grain === "server" ? serverGoals : []),
  ...(grain === "zab" ? zabGoals : []),
]

export {
  acknowledgedWritesSurvive,
  anElectionIsRefused,
  anOldLeaderLingers,
  noSplitBrainInZooKeeper,
  treesConverge,
  watchesFireOnceAndFirst,
  zooKeeperFailsOver,
}
