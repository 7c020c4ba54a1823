# The branches that no compared run takes. The reasons are model-labelled. docs/internals/comparison-coverage.md explains this file.

- kind: not compared
  because: Snapshots and late fetch responses need Kafka's files, and these nodes keep their logs in memory
  branches:
    kraft/quorum/incomplete-metadata.ts:
      - DeleteSnapshot.guard
      - FailToLoadSnapshot.guard
      - knowsHighWatermark
    kraft/quorum/leadership.ts:
      - activate, if draft.quorum[voter]?.isSnapshotDeleted
    kraft/quorum/processes.ts:
      - LoseSnapshot.guard
      - canStart, unless voter.isSnapshotDeleted !== true
      - canRestart, unless voter.lacksSnapshot !== true
      - hasCommitted, unless quorum[id]?.lacksSnapshot !== true
    kraft/quorum/static-voters.ts:
      - "RestartControllerWithMembers.guard, unless canRestart(kraft, { ...voterIn(state, voter), isUp: false })"

- kind: not compared
  because: It describes a stuck election
  files:
    - kraft/quorum/stuck-election.ts

- kind: not compared
  because: It needs a rule that a user has replaced
  branches:
    kraft/quorum/processes.ts:
      - hasLostQuorum, if isElectionQuorum(kraft, id, voters, (other) => left.includes(other))
    kraft/quorum/vote.ts:
      - wouldSupport, if replaced?.kraftVote

- kind: other rule
  because: Only an older, unreleased or wrong rule choice leads here
  branches:
    kraft/quorum/processes.ts:
      - hasLostQuorum, unless voterIn(state, other).joining === null
    kraft/quorum/replication.ts:
      - leaderOf, if joining !== null
    kraft/quorum/start.ts:
      - startFromDisk, if standsUntilRemoved(kraft, draft, id)
      - startFromDisk, if staysActive(kraft, draft, id)
      - leadIfAlone, unless role !== "leader"
    kraft/quorum/timing.ts:
      - canStand, if standsUntilRemoved(kraft, state, id)
    kraft/quorum/vote.ts:
      - buildVoteInput, if timesOutAsObserver(kraft, state, voter)
      - exchangeVote, unless known <= epoch

- kind: impossible
  because: It only narrows a type, or repeats what the caller has checked
  branches:
    kraft/quorum/announcements.ts:
      - reaches, unless voterIn(state, from).isUp
    kraft/quorum/leadership.ts:
      - activate, unless voter !== null
      - advanceHighWatermark, if id == null
      - advanceHighWatermark, if reached === undefined
      - advanceHighWatermark, if first === undefined
    kraft/quorum/membership.ts:
      - changeTo.effect, if voters === undefined
      - isFollowerBeingRemoved, if voter === null
      - hasCaughtUp, if voter == null
    kraft/quorum/replication.ts:
      - FetchMetadataLog.effect, unless leader !== undefined
      - leaderOf, if leader === null
    kraft/quorum/timing.ts:
      - awaitsVote, unless voterIn(state, from).isUp

- kind: impossible
  because: The guard of the step has excluded this outcome, so no effect has it
  branches:
    kraft/quorum/directories.ts:
      - hasListedDisk, unless ownKey(state, id) === listedKey(lastVersionOf(state, reader), id)
      - isVoter, unless hasListedDisk(state, id, id)
    kraft/quorum/membership.ts:
      - AddVoter, if voters.includes(voter)
      - AddVoter, unless hasCaughtUp(state, voter)
      - RemoveVoter, unless voters.includes(voter)
      - RemoveVoter, unless voters.length > 1
      - hasCaughtUp, unless areConnected(state, voter, id)
    kraft/quorum/processes.ts:
      - countUnflushed, if onDisk === null
    kraft/quorum/replication.ts:
      - leaderOf, if role !== "follower"
      - leaderOf, unless areConnected(state, id, leader)
      - leaderOf, unless other.role === "leader"
      - leaderOf, unless other.epoch === epoch
    kraft/quorum/responses.ts:
      - learnFromResponse, if epoch < own.epoch
    kraft/quorum/vote.ts:
      - exchangeVote, unless isHeard
    kraft/quorum/voters.ts:
      - areConnected, unless voterIn(state, one).isUp
      - areConnected, if one === other

- kind: not reached
  because: No run has let a leader write the first voters after one of them has got a new disk
  branches:
    kraft/quorum/leadership.ts:
      - firstVersionOf, if last.directories

- kind: not reached
  because: No run has had a one-way network partition at a candidate with an invalid request, or one that asks a voter in an earlier epoch
  branches:
    kraft/quorum/timing.ts:
      - awaitsVote, if isInvalidRequest(state, from)

- kind: not compared
  because: Only a stopping broker asks this, and the comparison of the quorum has none
  branches:
    kraft/quorum/processes.ts:
      - staysWithoutMajority

- kind: not compared
  because: It needs a combined node, and conformance/survive compares that
  files:
    - kraft/quorum/handover.ts

- kind: not compared
  because: No static quorum of the comparison gets a request to add or remove a voter
  branches:
    kraft/quorum/membership.ts:
      - changeTo.guard, if kraft.rules.staticQuorum
