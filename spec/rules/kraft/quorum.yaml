# How the controllers of a KRaft quorum agree.

- id: kraft.grains
  says: >-
    Brokers and clients see the same behaviour at every level of detail of the quorum.
  details: >-
    At the level `log` the quorum is one log, whose controller can be replaced at any time. At `raft` several
    controllers elect a leader and fetch from it. At `voters` they also join and leave the voters, and can lose
    what is not on their disks.
  source:
    document: "KIP-595: A Raft Protocol for the Metadata Quorum"
  also: [KIP-853]
  choice: kraft.grain
  unnoticed:
    raft: >-
      This is a more detailed model of the same rules. It has more behaviours, and they satisfy the same properties.
    voters: >-
      This is a more detailed model of the same rules. It has more behaviours, and they satisfy the same properties.
  status: modelled

- id: kraft.vote
  says: >-
    A controller votes once in an epoch, and only for a candidate whose log is at least as good as its own.
  details: >-
    A log is better if its last record has a later epoch, or the same one and a higher offset. A voter that
    knows the leader of the epoch does not vote. Under `twice` it does not store its vote. Under `forAnyEpoch` it also
    votes for a candidate of an earlier epoch.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [765, 850]
  also: [KIP-595]
  reference: RQ8, RQ9
  choice: kraft.votes
  status: modelled
  coarse: >-
    A request and its response are one step. A response is lost if a network partition blocks the return path. There
    are no host names to resolve.
  hides:
    - see: strimzi/strimzi-kafka-operator#12760
      says: >-
        After a start at which host names could not be resolved, the controllers elect no leader until somebody
        restarts them.
    - see: KAFKA-18345
      until: 4.1.0
      backports: [3.9.2, 4.0.1]
      says: >-
        After many lost elections, candidates all wait equally long and can keep splitting the vote.

- id: kraft.election-majority
  says: A candidate becomes the quorum leader when a majority of the voters has voted for it.
  details: Its own vote counts. `minority` is a mutant in which one vote fewer is enough.
  source: { document: KIP-595 }
  choice: kraft.electionQuorum
  status: modelled

- id: kraft.pre-vote
  says: >-
    Before it starts an election, a controller asks who would vote for it, so that it raises no epoch in vain.
  details: >-
    Leaders say no, and so do followers that have fetched from their leader. While it asks, a controller ignores the
    announcements of the leader that it knows. It follows that leader again if it loses or times out. If it votes for
    another one, it begins to ask again. Under `off` it starts the election at once.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [835, 951]
  also: [KIP-996]
  reference: RQ4-RQ10
  choice: kraft.preVote
  history:
    - { is: "off", until: 4.0.0, see: KIP-996 }
  unnoticed:
    "off": >-
      It violates no property. It only costs an extra epoch and another election.
  status: modelled
  coarse: >-
    There is no clock. A controller without a leader starts an election when it can win, and earlier only as a
    fault, within a budget. So timeouts cannot depose one leader after another without end.
  hides:
    - see: strimzi/strimzi-kafka-operator#11613
      says: >-
        The active controller changed repeatedly.

- id: kraft.leader-announcement
  says: >-
    A quorum leader tells all voters that it leads, until they fetch from it.
  details: >-
    Voters of an earlier epoch follow it. A response from a later epoch ends its own, and it follows the leader that the
    response names. So does a controller that asks for votes and knows no leader.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [979, 1047]
  also: [KIP-595]
  reference: RQ14, RQ15
  status: modelled
  hides:
    - see: KAFKA-17030
      from: 3.9.0
      until: 4.0.0
      backports: [3.9.1]
      says: >-
        A controller that has missed its removal from the voters can fail to find the leader.

- id: kraft.quorum-restart
  says: >-
    A quorum leader that restarts neither leads nor votes in the epoch that it has led.
  details: >-
    After an election timeout it stands in the next epoch. The only voter does so at its start.
    Under `unattached` it can vote for another one, and under `leads` it reuses offsets that other logs already
    contain.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/QuorumState.java
    lines: [136, 250]
  also: [KAFKA-10661, KAFKA-10527]
  reference: RQ3, RQ18
  choice: kraft.restartedLeader
  status: modelled

- id: kraft.restarted-controller
  says: >-
    A restarted quorum leader is not the active controller, because it leads no longer.
  details: >-
    Under `active` it is told that it leads, and its records are never committed.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [3183, 3197]
  also: [KAFKA-17333]
  reference: RQ3
  choice: kraft.restartedController
  history:
    - { is: active, until: 3.9.0, see: KAFKA-17333 }
  status: modelled

- id: kraft.quorum-fetch
  says: >-
    Followers in the quorum fetch the metadata log from their leader, and truncate their own where it diverges.
  details: >-
    A fetch that truncates counts as a fetch. If the model has forgotten all records that the two have in common, the
    follower gets all that is committed at once.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [1481, 1533]
  also: [KIP-595, KIP-630]
  reference: RR1-RR7, RS1-RS4
  status: modelled
  coarse: >-
    A request and its response are one step. A follower gets one record or all of them. A controller has one thread,
    so it has no data races.
  hides:
    - see: KAFKA-15100
      until: 3.6.0
      backports: [3.5.2] # 24d2c2d2e25
      says: >-
        The thread that ends expired fetches changes the state of the quorum beside the thread that owns it.
    - see: KAFKA-14644
      until: 3.5.0
      backports: [3.4.1] # c81795692fd
      says: >-
        After an unexpected error in its Raft thread, a node keeps running but no longer replicates the metadata log.
    - see: KAFKA-19354
      from: 3.8.0
      until: 4.2.0
      says: >-
        After a fetch timeout, a broker can keep asking its bootstrap controllers although it knows the quorum
        leader.

- id: kraft.snapshot-at-log-start
  says: >-
    A controller deletes records only up to the end of a snapshot that it has, so that a log without its first records always
    has a snapshot there.
  details: >-
    It does not start without that snapshot. A leader never loads one, since it has all that is committed. Under `later`
    the snapshot got its name before its content was on disk.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/raft/KafkaMetadataLog.scala
    lines: [360, 386]
  also: [KIP-630]
  reference: RS1-RS4
  choice: kraft.snapshotFlush
  history:
    - { is: later, until: 3.6.0, backports: [3.5.2], see: KAFKA-15312 }
  status: modelled
  coarse: >-
    In the model, a log begins with the metadata that results from its deleted records. Writing a snapshot and
    deleting records are not separate steps, and loading one gives the right voters. So the model cannot show
    the bug forgotten-voters.
  hides:
    - see: KAFKA-14238
      until: 3.3.0
      says: >-
        Retention can delete metadata records that no snapshot covers.
    - see: KAFKA-14300
      until: 3.4.0
      backports: [3.3.2] # b789cb25799
      says: >-
        A controller that resigns repeatedly can fail to write a snapshot that is due.

- id: kraft.missing-snapshot
  says: >-
    A controller refuses to start if its log lacks the first records and no snapshot has them.
  details: >-
    Under `starts` it joined the quorum and could be elected. It looked for the snapshot only when it knew the high
    watermark, and then an exception ended its part in the quorum. So it served no incomplete metadata.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/raft/KafkaMetadataLog.scala
    lines: [654, 665]
  choice: kraft.missingSnapshot
  history:
    - { is: starts, until: 3.3.0, see: KAFKA-14240 }
  status: modelled

- id: kraft.later-records
  says: >-
    A follower in the quorum appends no record of a later epoch than its own.
  details: >-
    Under `appended` it does. A leader reads the records of a response after it has checked the request. In between it can have lost
    its leadership, and replaced the end of its log.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [1835, 1865]
  also: [KAFKA-18723]
  reference: RR8
  choice: kraft.laterRecords
  history:
    - { is: appended, until: 4.1.0, backports: [3.9.1, 4.0.1], see: KAFKA-18723 }
  status: modelled
  coarse: >-
    Such a response is a fault, within a budget.
  hides: none found

- id: kraft.commit-majority
  says: A metadata record is committed only when a majority of the voters has it.
  details: The leader counts like any other voter. `minority` is a mutant in which one voter fewer is enough.
  source: { document: KIP-595 }
  choice: kraft.commitQuorum
  status: modelled

- id: kraft.quorum-commit
  says: >-
    A new quorum leader commits what a majority has once a record of its own epoch is among it.
  details: >-
    Before that, another controller with a better log could still replace records that a majority has.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/LeaderState.java
    lines: [447, 506]
  also: [KIP-595, KAFKA-12619]
  reference: RR4, RQ13
  choice: kraft.olderRecords
  status: modelled

- id: kraft.controller-claim
  says: >-
    The quorum leader becomes the active controller once the first record of its epoch is committed.
  details: >-
    It must have read all that is committed before it decides anything. Under `whenElected` it decides at once.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [3709, 3725]
  also: [KAFKA-15345]
  reference: CX4
  choice: kraft.controllerClaim
  history:
    - { is: whenElected, until: 3.6.0, see: KAFKA-15345 }
  status: modelled

- id: kraft.check-quorum
  says: >-
    A quorum leader resigns if a majority of the voters does not fetch from it.
  details: >-
    Under `off` it continues, and brokers that still reach it keep old metadata. A leader without other voters is
    exempt. Under `evenAlone` it is not, and resigns over and over.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/LeaderState.java
    lines: [147, 195]
  also: [KAFKA-15489, KAFKA-16144]
  reference: RQ17
  choice: kraft.checkQuorum
  history:
    - { is: "off", until: 3.7.0, see: KAFKA-15489 }
  unnoticed:
    "off": >-
      What it prevents lasts as long as the fault does. All properties of the model are checked after faults have
      stopped.
  status: modelled

- id: kraft.last-other-voter
  says: >-
    A leader does not check for fetches while there is only one voter, even if that is another controller.
  details: >-
    That is so while the leader removes itself from two voters. If it loses the other one then, it continues leading,
    and can commit nothing. Under `checked` it resigns.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/LeaderState.java
    lines: [147, 151]
  also: [KIP-853, KAFKA-16144]
  choice: kraft.lastOtherVoter
  unnoticed:
    checked: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.quorum-flush
  says: >-
    A controller has records on disk before it fetches the next ones, because the leader counts it as soon as the
    record that makes it a voter is appended.
  details: >-
    Under `knownVoters` a new voter can lose records that are committed with its help.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [1694, 1712]
  also: [KAFKA-17332]
  reference: RR8, RR9
  choice: kraft.newcomerFlush
  status: modelled

- id: kraft.sole-voter
  says: >-
    A quorum with one voter commits a record before that voter has it on disk.
  details: >-
    So a power failure can undo a change that the controller has acknowledged. Under `beforeCommit` the record is on
    disk first.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [653, 657]
  reference: RR9
  choice: kraft.soleVoterFlush
  unnoticed:
    beforeCommit: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.add-voter
  says: >-
    One controller at a time can join the voters, after it has caught up and the last change is committed.
  details: >-
    It has caught up once a fetch reaches the end that the leader's log had at its previous fetch, and may lag again by
    then. It must not wait for the commit of its own record, which can need its next fetch, as under `atCommit`.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/internals/AddVoterHandler.java
    lines: [86, 353]
  also: [KIP-853, KAFKA-19400]
  reference: RV1-RV6
  choice: kraft.addVoterAnswer
  history:
    - { is: atCommit, from: 3.9.0, until: 4.2.0, see: KAFKA-19400 }
  status: modelled

- id: kraft.directory-ids
  says: >-
    A voter is a controller with one particular disk, so a controller with a new disk is only an observer.
  details: >-
    It fetches the log, but it gives no vote and its fetches commit nothing. The lost disk stays among the voters, like a
    controller that is down. An operator removes that voter and then adds the new one, which needs a leader. A static
    quorum (controller.quorum.voters) lists no directory ids, in any release. It behaves as under `number`.
    So does a new disk that is formatted with the original --initial-controllers, because it gets the old directory id.
    A new disk needs a new directory id, which --no-initial-controllers gives it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [2512, 2524]
  also: [KIP-853]
  choice: kraft.voterIdentity
  history:
    - { is: number, until: 3.9.0, see: KIP-853 }
  status: modelled
  coarse: >-
    The model sends no vote request to a voter whose disk is lost. So the observer learns a new epoch only from its
    leader.
  hides: none found

- id: kraft.remove-voter
  says: >-
    A leader that is removed from the voters leads until that is committed, and does not count itself.
  details: >-
    Under `counted` a minority of the remaining voters is enough for a commit.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/internals/RemoveVoterHandler.java
    lines: [77, 188]
  also: [KIP-853, KAFKA-16530]
  reference: RV2-RV6
  choice: kraft.removedLeader
  status: modelled

- id: kraft.removed-voter
  says: >-
    A controller that has read of its removal from the voters no longer starts an election.
  details: >-
    Others may need it, because nobody without that record wins its vote. Of two voters neither can lead then. Under
    `stands` it starts an election, or resumes one after a restart, until its removal is committed.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/QuorumState.java
    lines: [536, 567]
  also: [KIP-853]
  reference: RV4, RQ11
  choice: kraft.removedVoter
  unnoticed:
    stands: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.observer-election
  says: >-
    A controller that is not a voter can vote, since its log may lack the record that adds it, but it does not start an election.
  details: >-
    Under `stands` it does after it has voted, if it learns of no leader. Kafka allows no such change of its role, and
    stops it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [3123, 3149]
  also: [KIP-853, KAFKA-17067]
  reference: RQ11, RR11
  choice: kraft.observerElection
  status: modelled

- id: kraft.observer-pre-vote
  says: >-
    A controller that is not a voter in its own log has no fetch timeout, so it rejects pre-votes even after its leader is gone.
  details: >-
    The others may need its vote, because their logs have the record that adds it. Under `granted` it gives up a leader
    from which it cannot fetch.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [3060, 3084]
  also: [KIP-853, KIP-996]
  reference: RQ11, RR11
  choice: kraft.observerPreVote
  unnoticed:
    granted: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.election-state
  says: >-
    A controller keeps its epoch, its vote and the leader on disk, and writes them before it acts on them.
  details: >-
    Under `forgotten` it can vote twice in an epoch.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/QuorumState.java
    lines: [136, 250]
  also: [KIP-595]
  reference: RQ2
  choice: kraft.electionState
  status: modelled

- id: kraft.voter-change
  says: >-
    A leader changes the voters only when the last change is committed.
  details: >-
    So the old and the new majority always have a controller in common. Under `atOnce` two changes can follow each
    other before that.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/internals/RemoveVoterHandler.java
    lines: [77, 138]
  also: [KIP-853]
  reference: RV2, RV11
  choice: kraft.voterChange
  status: modelled

- id: kraft.resignation
  says: >-
    A quorum leader that stops tells the voters that it resigns, and which of them should start an election first.
  details: >-
    A voter that did not know that leader now follows it.
    A follower still rejects pre-votes because it has fetched from that leader, so the election takes another round.
    Under `granted` it responds as if it had no leader.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java
    lines: [3151, 3180]
  also: [KIP-595, KAFKA-20895]
  reference: RQ10, RQ18, RQ19
  choice: kraft.preVoteAfterResignation
  unnoticed:
    granted: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    All reachable followers learn of the resignation at once. Any of them can start the election.
  hides: none found

- id: kraft.late-removal
  says: >-
    A leader that was removed from the voters resigns when that is committed, unless the request for it has timed out.
  details: >-
    Under `resigns` it does so even if nobody waits for the removal any more.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/internals/RemoveVoterHandler.java
    lines: [158, 187]
  also: [KIP-853]
  reference: RV6
  choice: kraft.lateRemoval
  unnoticed:
    resigns: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.static-voters
  says: >-
    In a static quorum, each controller counts votes and fetches by the controller.quorum.voters that it has read when
    it started.
  details: >-
    Nothing compares the lists of two controllers. A controller votes for a candidate that it does not list, and follows
    such a leader when that announces itself. After a restart it does not follow its last leader if it no longer lists
    it. If it lists only itself, it starts an election at once. So during a rolling restart, a majority of the old list
    and one of the new list need not share a controller.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: raft/src/main/java/org/apache/kafka/raft/QuorumState.java
    lines: [136, 240]
  also: [KIP-853, strimzi/strimzi-kafka-operator#9429, bitnami/charts#29167]
  status: modelled
  coarse: >-
    Of two leaders, only the one of the later epoch commits. Brokers have no list, and always find the
    active controller.
  hides:
    - see: strimzi/strimzi-kafka-operator#9429
      until: 3.8.0
      says: >-
        A broker stops with a fatal error when it learns of a leader that is not in its own voter list.

- id: kraft.combined-node
  says: >-
    With process.roles=broker,controller, one process runs both roles, so they start, crash and halt together.
  details: >-
    In a controlled shutdown, the broker stops first.
    The broker's controlled shutdown needs the quorum, so the controller keeps running until that is complete.
    If it leads the quorum, it then resigns, and votes for its successor before it stops. Both
    roles share one metadata log, which is in the first of log.dirs unless metadata.log.dir names another directory.
    A broker reaches even its own controller over the network, so a firewall can still separate them.
  source:
    repo: apache/kafka
    commit: 0032bca7a10d1830d50a28402f27117c32b6f201
    path: core/src/main/scala/kafka/server/KafkaRaftServer.scala
    lines: [110, 125]
  status: modelled

- id: kraft.voter-records
  says: >-
    A controller reads each offset of its log only once, so after a truncation it skips the voter records that replace
    the truncated batches.
  details: >-
    It stores and replicates those records, but counts votes and fetches by the voters that it had before. It has the
    right voters again after it restarts, or reads a later change. Under `read` a truncation moves the reader back.
  source: { document: Apache Kafka 4.4.0, section: KRaftControlRecordStateMachine.truncateNewEntries and maybeLoadLog }
  also: [KIP-853]
  choice: kraft.votersAfterTruncation
  unnoticed:
    read: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    A batch of the model stands for one record. A real batch can have hundreds, so one truncated batch can be enough to
    skip several changes.
  hides: none found

- id: kraft.defeated-candidate
  says: >-
    A controller that has voted for itself restarts as a candidate, even if it has followed the winner of that epoch.
  details: >-
    It cannot start if it is no voter any more, and leads the winner's epoch if it is the only one. If it has records of
    the epoch, its vote requests are invalid, and a response that names no leader ends it. Under `follows` it restarts
    as a follower.
  source: { document: Apache Kafka 4.4.0, section: QuorumState.initialize and transitionToFollower }
  also: [KIP-996]
  choice: kraft.defeatedCandidate
  history:
    - { is: follows, until: 4.0.0, see: KIP-996 }
  unnoticed:
    follows: This is the safer rule.
  status: modelled

- id: kraft.late-acknowledgement
  says: >-
    A quorum leader stops with an exception if a controller that it has removed from the voters responds to its
    announcement.
  details: >-
    Under `ignored` it continues.
  source: { document: Apache Kafka 4.4.0, section: KafkaRaftClient.handleBeginQuorumEpochResponse }
  also: [KIP-853]
  choice: kraft.lateAcknowledgement
  unnoticed:
    ignored: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    Such a response is a fault, within a budget, and arrives before the removal is committed.
  hides: none found

- id: kraft.unknown-endpoints
  says: >-
    A controller stops with an exception if a message names a leader without its endpoint, and that leader is not among
    its own voters.
  details: >-
    A resignation never has the endpoint. A response lacks it if the sender does not know it. Under `sent` each message
    has the endpoint, or names no leader.
  source: { document: Apache Kafka 4.4.0, section: KafkaRaftClient.handleEndQuorumEpochRequest and transitionToFollower }
  also: [KIP-853]
  choice: kraft.unknownEndpoints
  unnoticed:
    sent: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.leader-discovery
  says: >-
    A controller that is not among the leader's voters finds the leader by fetching from its bootstrap servers.
  details: >-
    Such a fetch ends no leadership, even if it has a later epoch. A controller that restarts, and does not find its
    leader among its voters, has to ask in the same way. It stops with an exception if that leader responds. Under
    `follows` it follows the leader.
  source: { document: Apache Kafka 4.4.0, section: KafkaRaftClient.pollUnattached and handleFetchResponse }
  also: [KIP-853]
  choice: kraft.unattachedFetch
  unnoticed:
    follows: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    Only the leader responds to such a fetch.
  hides: none found
