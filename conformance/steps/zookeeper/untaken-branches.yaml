# The branches that no compared run takes. The reasons are model-labelled. docs/internals/comparison-coverage.md explains this file.

- kind: not compared
  because: The coarser levels of detail, such as `atomic` and `zab`, have rules of their own
  files:
    - zookeeper/atomic/
    - zookeeper/levels.ts
  branches:
    zookeeper/actions.ts:
      - zooKeeperActions, if ensemble.behaviour.grain === "atomic"
    zookeeper/crashes.ts:
      - RestartServer, if isAtomic
      - RestartServerWithoutDisk.effect, unless draft.peers[id] !== undefined
      - crashActions, if isAtomic
      - restartWithLostTail
    zookeeper/ensemble.ts:
      - servingIds, if behaviour.grain === "atomic"
    zookeeper/peer/actions/broadcast.ts:
      - LogTransaction, unless ensemble.behaviour.grain === "server"
      - ApplyCommitted, unless ensemble.behaviour.grain === "server"
    zookeeper/peer/actions/disk-errors.ts:
      - FailToLog, unless ensemble.behaviour.grain === "server"
      - FailToTruncate, unless ensemble.behaviour.grain === "server"
    zookeeper/peer/actions/disk.ts:
      - BeginSnapshot, unless ensemble.behaviour.grain === "server"
      - FinishSnapshot, unless ensemble.behaviour.grain === "server"
    zookeeper/peer/actions/stalled-commits.ts:
      - stalledCommitActions, unless ensemble.behaviour.grain === "server"
    zookeeper/peer/actions/synchronisation.ts:
      - SendSnapshot, unless ensemble.behaviour.snapshotTransfer === "fuzzy"
      - SendSnapshot, unless ensemble.behaviour.grain === "server"
      - synchronisationActions, if ensemble.behaviour.grain === "zab"
    zookeeper/peer/broadcast.ts:
      - queueForLog, if ensemble.behaviour.grain === "zab"
      - queueForApplying, if ensemble.behaviour.grain === "zab"
    zookeeper/peer/database.ts:
      - addToCommittedLog, unless refusesGaps(behaviour)
      - replaceLog, unless grain === "server"
      - writeLeadersSnapshot, if behaviour.grain === "zab"
    zookeeper/peer/initial.ts:
      - settledPeers, unless grain === "server"
      - initialPeers, if behaviour.grain === "atomic"
    zookeeper/peer/learner-synchronisation.ts:
      - writesToLog, if mode === "HISTORY"
      - checkContinuity, unless refusesGaps(ensemble.behaviour)
    zookeeper/peer/notifications.ts:
      - usesNotifications, unless behaviour.grain === "server"
    zookeeper/peer/synchronisation-plan.ts:
      - planSynchronisation, if behaviour.grain === "zab"
    zookeeper/peer/zxid-gaps.ts:
      - refusesGaps, unless grain === "server"

- kind: not compared
  because: Only properties and the descriptions of traces use this
  files:
    - zookeeper/authoritative-tree.ts
    - zookeeper/leaders.ts
  branches:
    zookeeper/peer/leader-synchronisation.ts:
      - before, unless (quorum.before[at] ?? at) < at
      - startServing, if others.includes(leader)
    zookeeper/peer/peers.ts:
      - recordFault, unless one.server === server
      - recordFault, unless one.what === what
    zookeeper/peer/prepare-operation.ts:
      - recordCollision, if failed.sequential
    zookeeper/quorums.ts:
      - canElectOne
    zookeeper/servers.ts:
      - isServing

- kind: not compared
  because: The comparison has no clients, sessions or watches, and submits only the writes of `ProposeWrite` and `ProposeNodeChange`
  files:
    - zookeeper/client/
    - zookeeper/serving/
    - zookeeper/peer/actions/clients.ts
    - zookeeper/peer/leader-requests.ts
    - zookeeper/peer/pending-requests.ts
    - zookeeper/peer/serve-clients.ts
  branches:
    zookeeper/data/operations.ts:
      - isRead
    zookeeper/data/prepare.ts:
      - prepare, if session !== null
      - prepare, if operation.op === "closeSession"
      - prepare, unless isWrite(operation)
      - prepareCloseSession
      - prepareMulti, unless changes !== null
      - prepareMulti, if Object.keys(changes).length === 0
      - write, unless node
      - write, if operation.version !== -1
      - write, if operation.op === "check"
      - write, if operation.op === "check" (2)
      - write, if hasChildren(tree, path)
      - create, unless parent
      - create, if parent.ephemeralOwner !== null
      - create, if ephemeral
      - prepareDelete, unless parent
      - diffTrees, unless after.nodes[path]
    zookeeper/data/tree.ts:
      - applyTxn, if tree.applyInPlace
      - changeSessions
      - treeAfter, unless session === null
      - listChildren, if tree.listChildren
      - listChildren, if path === "/"
      - listChildren, if other.startsWith(prefix)
    zookeeper/peer/actions/disk-errors.ts:
      - diskErrorActions, if ensemble.clients.length > 0
      - diskErrorActions, if missesSessions
      - snapshotsOldSessions
    zookeeper/peer/actions/node-changes.ts:
      - createOperation, unless path !== lockPath
    zookeeper/peer/broadcast.ts:
      - applyNext, if txn.answers?.server === id
      - applyIfNew, if txn.answers?.server === id
      - txnFor, if txn.answers?.server === learner
    zookeeper/peer/connections.ts:
      - forgetRequests, if peer.syncs.some(({ server }) => server === learner)
      - forgetRequests, if peer.outstanding.some(({ txn }) => isOf(txn))
      - takeFinishedSyncs, unless peer.syncs.length === 0
    zookeeper/peer/peers.ts:
      - withoutRequestResult, unless txn.answers === undefined
    zookeeper/peer/prepare-operation.ts:
      - recordCollision, if result.error !== "NodeExists"
      - recordCollision, if failed?.op !== "create"
    zookeeper/peer/replay-log.ts:
      - nodeAfter, if txn.changes[parentOf(path)]?.czxid === txn.zxid

- kind: not compared
  because: The comparison has no observers
  branches:
    zookeeper/peer/actions/broadcast.ts:
      - broadcastActions.when (3)
      - broadcastActions.effect (3)
    zookeeper/peer/actions/election.ts:
      - hasUncountedQuorum, unless isVoter(ensemble, id)
    zookeeper/peer/actions/leaving.ts:
      - hasLostLeader, if to?.state === "observing"
    zookeeper/peer/actions/oracle.ts:
      - FindLeader.effect, unless isVoter(ensemble, learner)
    zookeeper/peer/broadcast.ts:
      - propose, unless isVoter(ensemble, learner)
      - logNext, unless peer.state === "following"
      - commitNext, unless isVoter(ensemble, learner)
    zookeeper/peer/discovery.ts:
      - connectToLeader, if peer.state === "observing"
    zookeeper/peer/election.ts:
      - processNotification, if vote === null
      - processNotification, unless isVoter(elector.ensemble, from)
      - processNotification, if incoming.state === "observing"
      - isBetter, if than === null
      - processLookingVote, if own === null
      - processLookingVote, if hasNoVote
      - withOwnVote, if vote === null
      - withOwnVote, unless isVoter(ensemble, id)
      - mayDecide, if vote === null
      - replyTo, unless isVoter(ensemble, from)
    zookeeper/peer/initial.ts:
      - settledPeers, if id > voters
    zookeeper/peer/leader-synchronisation.ts:
      - synchroniseLearner, unless isVoter(ensemble, learner)
    zookeeper/peer/learner-synchronisation.ts:
      - informWhileSynchronising
    zookeeper/peer/new-leader.ts:
      - newLeaderSteps, if isObserver
      - startServing, if peer.state === "observing"
    zookeeper/peer/notifications.ts:
      - electorAt, unless isVoter(ensemble, id)
      - beginElection, if hasObservers
      - endElection, unless isVoter(ensemble, id)
      - refreshVote, if vote === null
    zookeeper/state.ts:
      - ensembleSize, unless servers[id + 1]?.observer !== true

- kind: not compared
  because: The comparison has no groups, weights, new servers or changes of the members
  files:
    - quorum/hierarchical.ts
    - zookeeper/groups.ts
    - zookeeper/member-changes.ts
    - zookeeper/new-servers.ts
  branches:
    zookeeper/crashes.ts:
      - canStart, unless listsMember(servers, server, server)
    zookeeper/ensemble.ts:
      - listElections, if hasOwnLists
    zookeeper/initial.ts:
      - initialServers, if id > count
      - initialServers, if voterWeights?.[id]
    zookeeper/peer/actions/oracle.ts:
      - isElected, unless mayLead(state.servers, id)
    zookeeper/peer/election.ts:
      - isBetter, unless mayLead(getVoters(ensemble), vote.leader)
    zookeeper/quorums.ts:
      - includesQuorum, if servers[1]?.members !== undefined
      - includesQuorum, unless servers[1]?.seat === undefined
      - includesQuorumFor, unless list === undefined

- kind: not compared
  because: The comparison takes no periodic snapshots
  files:
    - zookeeper/peer/fuzzy-snapshots.ts
  branches:
    zookeeper/peer/actions/disk.ts:
      - FinishSnapshot.guard, if (peers[id]?.serialisation ?? null) !== null
      - canBeginSnapshot
      - hasLogged
    zookeeper/peer/broadcast.ts:
      - applyNext, if stopsWithinMulti(draft, behaviour, id, txn)
    zookeeper/peer/database.ts:
      - appendToLog, if server.log.length > behaviour.snapCount
    zookeeper/peer/lifecycle.ts:
      - returnToLooking, if peerOf(draft, id).partsApplied > 0

- kind: not compared
  because: The comparison has no election connections
  files:
    - zookeeper/peer/vote-connections.ts
    - zookeeper/peer/actions/vote-connections.ts

- kind: not compared
  because: The comparison cannot make a truncation fail
  branches:
    zookeeper/peer/lifecycle.ts:
      - failToTruncate

- kind: not compared
  because: It needs a rule that a user has replaced
  branches:
    zookeeper/ensemble.ts:
      - listElections, if replacedRules?.zabElectionQuorum !== undefined
    zookeeper/peer/actions/leaving.ts:
      - isSupported, if replacesZabQuorum(ensemble.replacedRules)
      - isSupported, if isByRule
    zookeeper/quorums.ts:
      - hasQuorum, unless rule === undefined
      - replacesZabQuorum, if rules?.zabElectionQuorum !== undefined
      - replacesZabQuorum, if rules?.zabCommitQuorum !== undefined
      - keepsQuorum, if replacesZabQuorum(replacedRules)
      - outvoteTheRest

- kind: other rule
  because: Only an older, unreleased or wrong rule choice leads here
  branches:
    zookeeper/peer/actions/disk.ts:
      - RestartServerWithoutSnapshots, if startsWithoutSnapshot(ensemble.behaviour)
      - RestartServerWithoutSnapshots.effect
      - losesLeadersSnapshot
    zookeeper/peer/actions/leaving.ts:
      - LeaderStepsDown.guard, if peer.hung === "deadlocked"
      - stepDown, if deadlocksInShutdown(draft, ensemble, leader)
      - hasLostLeader, if to?.hung !== undefined
    zookeeper/peer/database.ts:
      - writeLeadersSnapshot, if peerOf(draft, id).skipsSnapshots
      - takeSnapshot, if peerOf(draft, id).skipsSnapshots
      - truncateLog, if peerOf(draft, id).skipsSnapshots
    zookeeper/peer/leader-synchronisation.ts:
      - synchroniseLearner, if avoidsTruncatingSnapshot(draft, ensemble, learner, plan)
      - acknowledgeNewLeader, unless of === zxid(peer.proposedEpoch ?? 0, 0)
    zookeeper/peer/learner-synchronisation.ts:
      - applySynchronised, if forgetsSynchronised(behaviour, kept)
    zookeeper/peer/lifecycle.ts:
      - returnToLooking, unless peer.leader !== null
      - returnToLooking, if skipsSnapshots
      - checkStart, unless orphan === null
      - checkEpochFiles, if (acceptedOnDisk ?? server.acceptedEpoch) < server.currentEpoch
      - checkEpochFiles, if adoptsLaterEpoch(behaviour, server)
    zookeeper/peer/new-leader.ts:
      - saveTree, if peer.skipsSnapshots
    zookeeper/peer/next-proposal.ts:
      - rememberedTree, unless forgotten.length === 0
    zookeeper/peer/peers.ts:
      - isLeading, unless peers[id].hung === undefined
    zookeeper/peer/prepare-operation.ts:
      - withRememberedCounters, unless peer.forgotten.length === 0
      - withoutFallingCounters
    zookeeper/peer/replay-log.ts:
      - replayWithChecks
      - recheckChanges
      - keepRemainingNodes
      - isAddedOrRemoved
      - findOrphan
    zookeeper/peer/vote.ts:
      - lastZxidOf, if source === "log"
    zookeeper/peer/zxid-gaps.ts:
      - isRefusedAfter, unless refusesGaps(behaviour)
    zookeeper/quorums.ts:
      - quorumSize, if kind === "half"

- kind: impossible
  because: It only narrows a type, or repeats what the caller has checked
  branches:
    quorum/majority.ts:
      - checkVoterCount, unless Number.isSafeInteger(voters)
      - checkVoterCount, unless voters >= 1
    zookeeper/ensemble.ts:
      - getVoters, unless found?.size === servers
    zookeeper/peer/actions/discovery.ts:
      - ConnectToLeader.guard, unless state.servers[server]?.up
    zookeeper/peer/actions/disk.ts:
      - FinishSnapshot.guard, unless server !== undefined
    zookeeper/peer/actions/election.ts:
      - isResendUseful, if receiver === undefined
    zookeeper/peer/actions/leaving.ts:
      - hasLostLeader, if peer === undefined
      - follows, unless servers[id]?.up
      - votesFor, if found === undefined
    zookeeper/peer/actions/packets.ts:
      - leaderHandles.guard, unless handler !== undefined
      - learnerHandles.guard, unless peer !== undefined
    zookeeper/peer/actions/synchronisation.ts:
      - synchronisationActions.effect, if synchronisation === null
    zookeeper/peer/broadcast.ts:
      - logNext, if txn === undefined
      - applyNext, if txn === undefined
    zookeeper/peer/connections.ts:
      - isForwarding, unless handler !== undefined
      - sendToLeader, unless leader !== null
    zookeeper/peer/discovery.ts:
      - connectToLeader, if peer.leader === null
      - handleFollowerInfo, if peer.proposedEpoch === null (2)
    zookeeper/peer/leader-synchronisation.ts:
      - sendSnapshot, if snapshot === null
    zookeeper/peer/learner-synchronisation.ts:
      - beginSynchronising, unless packet.tree !== undefined
      - checkContinuity, if synchronisation === null
      - commitWhileSynchronising, if synchronisation === null
    zookeeper/peer/new-leader.ts:
      - takeNewLeaderStep, unless step === "log"
      - takeNewLeaderStep, unless step === "log" (2)
      - logCommitted, if synchronisation === null
      - startServing, if synchronisation === null
    zookeeper/peer/prepare-operation.ts:
      - splitMulti, if txn === null
    zookeeper/peer/synchronisation-plan.ts:
      - planDiff, if next === undefined
    zookeeper/peer/vote.ts:
      - ownVote, if server === undefined

- kind: impossible
  because: The guard of the step has excluded this outcome, so no effect has it
  branches:
    zookeeper/peer/actions/disk.ts:
      - offeredEpoch, unless packet?.kind === "LEADERINFO"
      - offeredEpoch, unless packet.epoch > accepted
    zookeeper/peer/actions/node-changes.ts:
      - createOperation, if below[0] === undefined
      - createOperation, if last === undefined
    zookeeper/peer/actions/oracle.ts:
      - FindLeader.effect, if rejectsEpoch(draft, ensemble, leader, learner)
    zookeeper/peer/actions/packets.ts:
      - nextFromLeader, if leader === null
      - nextFromLeader, unless isLinked(state, learner, leader)
      - nextFromLeader, if isPreparing(state.peers[learner])
    zookeeper/peer/connections.ts:
      - isLinked, unless isOpen(state, learner, leader)
      - isLinked, unless connected(state.links, serverProcess(learner), serverProcess(leader))

- kind: not reached
  because: "Servers with an empty disk that do not vote (`emptyDatabase: waits`) are in no ensemble"
  branches:
    zookeeper/peer/actions/oracle.ts:
      - votes, unless hasVote(behaviour, state.servers[id])
    zookeeper/peer/notifications.ts:
      - electorAt, unless hasVote(ensemble.behaviour, state.servers[id])
    zookeeper/servers.ts:
      - hasVote, unless emptyDatabase === "votes"

- kind: not compared
  because: The comparison cannot make the counter of zxids roll over
  branches:
    zookeeper/peer/next-proposal.ts:
      - nextZxid, unless counterOf(lastProposed) < behaviour.zxidsPerEpoch

- kind: not reached
  because: No run has led a server with a gap or a diverged log this far, or had a leader with an empty log
  branches:
    zookeeper/peer/actions/broadcast.ts:
      - ApplyCommitted.effect, if isRefused
    zookeeper/peer/broadcast.ts:
      - applyIfNew, if txn.zxid <= serverOf(draft, id).lastProcessed
    zookeeper/peer/database.ts:
      - addToCommittedLog, if isRefusedByCommittedLog(behaviour, committedLog, txn.zxid)
      - writeLeadersSnapshot, unless server.lastProcessed > server.snapshotZxid
      - takeSnapshot, if snapshotZxid > lastProcessed
    zookeeper/peer/leader-synchronisation.ts:
      - synchroniseLearner, if txn.zxid <= upTo
      - synchroniseLearner, unless txn.zxid > upTo
    zookeeper/peer/learner-synchronisation.ts:
      - commitWhileSynchronising, if first === undefined
      - commitWhileSynchronising, if first.zxid !== of
    zookeeper/peer/learner.ts:
      - acceptCommit, if first === undefined
      - acceptCommit, if first.zxid !== of
    zookeeper/peer/lifecycle.ts:
      - returnToLooking, unless reloadDatabase(draft, behaviour, id)
    zookeeper/peer/new-leader.ts:
      - logCommitted, if first?.zxid !== of
    zookeeper/peer/replay-log.ts:
      - nodeAfter, if wanted.mzxid === txn.zxid
    zookeeper/peer/synchronisation-plan.ts:
      - readTxnLog, if first === undefined
      - planDiff, if before === undefined

- kind: not reached
  because: No run has stopped a server at this point, or had a packet wait in this phase
  branches:
    zookeeper/peer/actions/broadcast.ts:
      - broadcastActions.when, unless phase === "broadcast"
      - broadcastActions.when, unless phase === "broadcast" (2)
    zookeeper/peer/actions/leaving.ts:
      - supports, unless handler.hasAcknowledged
    zookeeper/peer/actions/packets.ts:
      - leaderHandles.guard, unless isLeading(state, leader)
      - leaderHandles.guard, unless phases.includes(handler.phase)
      - learnerHandles.guard, unless when(peer)
    zookeeper/peer/actions/synchronisation.ts:
      - SynchroniseLearner.guard, unless isLeading(state, leader)
    zookeeper/peer/discovery.ts:
      - beginLeading, unless peerOf(draft, leader).phase === "discovery"
    zookeeper/peer/lifecycle.ts:
      - isIncomplete, if synchronisation.newLeader.includes("snapshot")

- kind: not reached
  because: No run has stalled an election while a server waits for its result, or counted votes of different rounds together
  branches:
    zookeeper/peer/actions/leaving.ts:
      - LearnerLeaves.guard, if waitsInVain(state, ensemble, server)
      - waitsInVain, if isElectionStalled(state, ensemble)
      - votesFor, if isElectionStalled(state, ensemble)
    zookeeper/peer/election.ts:
      - isSame, unless a.round === b.round
      - isSameInRound, unless b.state !== "looking"

- kind: not reached
  because: Only scripts and traces elect in one step, and none has this case
  branches:
    zookeeper/ensemble.ts:
      - listElections, if isAnySet
    zookeeper/peer/actions/leaving.ts:
      - isComingTo, unless usesNotifications(ensemble)
    zookeeper/peer/actions/oracle.ts:
      - ElectZooKeeperLeader.guard, unless isQuorum(ensemble, "electionQuorum", leader, (id) => voters.includes(id))
      - FindLeader.guard, if rejectsEpoch(state, ensemble, leader, learner)
      - rejectsEpoch, if (state.peers[leader]?.proposedEpoch ?? 0) < (state.servers[learner]?.acceptedEpoch ?? 0)
