# How a leader and its learners agree on an epoch and a history, message by message, at the levels of detail `zab` and
# `server`.

- id: zookeeper.discovery
  says: >-
    A new leader waits until a quorum has connected, and then sends the next epoch to all its learners.
  details: >-
    Each learner says which epoch it has accepted. The leader itself counts for the quorum, and accepts the new
    epoch too. A learner that connects later gets the same epoch.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
    lines: [1469, 1513]
  also: [ZOOKEEPER-1343]
  reference: D1, D2
  status: modelled
  hides:
    - see: ZOOKEEPER-4728
      until: 3.9.2
      backports: [3.8.4] # 79f1f71a9a7
      says: >-
        An elected leader cannot open its port for learners, because it does not resolve its own host name again.
    - see: ZOOKEEPER-3758
      from: 3.6.0
      until: 3.7.0
      backports: [3.6.1] # a1d16547e78
      says: >-
        A follower does not connect to its leader if the network blocks echo requests.
    - see: ZOOKEEPER-2029
      until: 3.5.1 # 8277daf1435
      says: >-
        After an error in accepting a learner, a leader accepts no more learners but continues to lead.

- id: zookeeper.epoch-number
  says: >-
    A leader proposes an epoch that is higher than every epoch that it or a connected learner has accepted.
  details: >-
    An equal epoch is not enough, because another server may have led it. Under `aboveGreater` the leader went
    higher only if a learner had accepted a higher epoch than its own proposal. `greatest` is a mutant that proposes
    the highest accepted epoch again.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
    lines: [1474, 1476]
  also: [ZOOKEEPER-1343]
  reference: D2
  choice: zookeeper.epochChoice
  history:
    - { is: aboveGreater, from: 3.4.0, until: 3.4.3, see: ZOOKEEPER-1343 }
  status: modelled

- id: zookeeper.epoch-promise
  says: >-
    A learner promises to follow an epoch only if that epoch is higher than any that it has accepted before.
  details: >-
    It responds with its current epoch and its last transaction. If the same epoch comes again, it responds without
    a promise. With promises from a quorum, its own included, the leader enters the new epoch and begins to
    synchronise. Under `none`, which was never released, it does not wait for the promises.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
    lines: [1515, 1559]
  also: [ZOOKEEPER-1192]
  reference: D3, D4, D5, D6
  choice: zookeeper.epochAcknowledgements
  status: modelled

- id: zookeeper.earlier-epoch
  says: >-
    A learner leaves a leader that proposes an earlier epoch than the learner has accepted.
  details: >-
    Under `accepted`, which was never released, it returns to that epoch.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
  choice: zookeeper.earlierEpoch
  status: modelled

- id: zookeeper.epoch-durable
  says: >-
    A server writes its accepted epoch and its current epoch to disk before it responds to the leader.
  details: >-
    Under `fromLog` a server that restarted knew only the epoch of its last transaction.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
    lines: [505, 528]
  also: [ZOOKEEPER-335]
  reference: D3
  choice: zookeeper.epochs
  history:
    - { is: fromLog, until: 3.4.0, see: ZOOKEEPER-335 }
  status: modelled

- id: zookeeper.history-check
  says: >-
    A leader rejects a learner that has a longer history than the leader had when it began to lead.
  details: >-
    The learner's current epoch is higher, or the epochs are equal and its last transaction is later. The leader
    closes the connection. It checks this only until a quorum has promised to follow it. `unchecked` is a mutant
    without this check.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
    lines: [1520, 1526]
  reference: D6
  choice: zookeeper.historyCheck
  status: modelled

- id: zookeeper.synchronisation-plan
  says: >-
    A leader brings a learner to its own history by sending missing transactions, by having it truncate its log, or
    by sending the whole tree.
  details: >-
    A learner that has the leader's last transaction gets nothing. A learner that is ahead truncates its log to the
    last committed transaction.

    The leader remembers some transactions in memory, and its log on disk goes further back. If the learner's last
    transaction is within that range, the leader sends everything after it. If the leader does not have that last
    transaction itself, the learner first truncates its log to the one before, but never across an epoch. Every
    other learner gets the whole tree. A last transaction that only marks the beginning of an epoch is never
    truncated.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LearnerHandler.java
    lines: [780, 1040]
  reference: S1, S2, S3, S4, S5
  status: modelled

- id: zookeeper.log-size-limit
  says: >-
    A leader sends transactions from its log on disk only if the log files are smaller than a third of its snapshot.
  details: >-
    The share is `zookeeper.snapshotSizeFactor`. The file in which the leader begins to read does not count. Later
    files count with the space that was reserved for them, and a server begins a new file after each start. So a
    leader with a small tree reads only its newest file, and sends the tree to learners that are further behind.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZKDatabase.java
    lines: [365, 427]
  choice: zookeeper.logOnDisk
  status: modelled
  coarse: >-
    The model has no sizes, so the choice holds for a whole run. With `tooLarge`, a leader does not read its newest file
    either.
  hides: none found

- id: zookeeper.log-gap
  says: >-
    A leader sends its tree if transactions are missing between its log on disk and those that it remembers.
  details: >-
    A transaction can be committed before the leader itself has logged it. If its disk is slow, several can be
    committed, and the oldest of them forgotten again, before the log has them.

    Under `missed` the leader sent the transactions of its log and those that it remembered, without those between
    them.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LearnerHandler.java
    lines: [884, 901]
  also: [ZOOKEEPER-2418]
  choice: zookeeper.logGap
  history:
    - { is: missed, from: 3.5.0, until: 3.6.0, see: ZOOKEEPER-2418 }
  status: modelled

- id: zookeeper.divergence
  says: >-
    If a follower's last transaction is missing in the leader's history, the follower removes it before it gets the
    leader's transactions.
  details: >-
    This concerns a transaction within the range that the leader remembers. As the leader does not have it, it was
    never committed. Under `kept` the leader only sent what came after it, and the follower kept it.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LearnerHandler.java
    lines: [1000, 1016]
  also: [ZOOKEEPER-1154]
  reference: S3
  choice: zookeeper.divergence
  history:
    - { is: kept, until: 3.4.0, see: ZOOKEEPER-1154 }
  status: modelled

- id: zookeeper.truncation-point
  says: >-
    A follower that is ahead of its leader truncates its log after the last transaction that the leader has applied.
  details: >-
    Later transactions can be committed already. The follower loses them for a moment, and the ensemble loses them
    permanently if the leader dies at that moment. Under `toCommitted` the follower keeps everything that is
    committed. No release does that.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LearnerHandler.java
    lines: [852, 863]
  reference: S2
  choice: zookeeper.truncation
  status: modelled

- id: zookeeper.forwarding
  says: >-
    A learner gets all new proposals from the moment when the leader has decided what the learner lacks.
  details: >-
    Both happen in one step. First the leader sends transactions that are committed but that it has not applied
    yet. A follower then also gets the proposals that are not committed yet. NEWLEADER comes last. Under
    `beforeSnapshot` NEWLEADER was queued before the leader took the snapshot for the learner.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
    lines: [1367, 1406]
  also: [ZOOKEEPER-3104]
  reference: S6, P3
  choice: zookeeper.newLeaderOrder
  history:
    - { is: beforeSnapshot, until: 3.5.5, see: ZOOKEEPER-3104 }
  status: modelled

- id: zookeeper.earlier-acknowledgements
  says: >-
    A leader still counts the acknowledgements that a follower sent before it lost its connection.
  details: >-
    The follower may have truncated those transactions when it synchronised again. So a transaction can be
    committed that a majority does not have on disk. Under `forgotten` the follower has to acknowledge them again.
    No release does that.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
    lines: [1054, 1101]
  reference: S6, B7
  choice: zookeeper.earlierAcknowledgements
  status: modelled

- id: zookeeper.synchronising
  says: >-
    A learner that is still synchronising holds back proposals and commits until it serves.
  details: >-
    There is one exception. If it received the leader's tree or truncated its log, and has not written a snapshot
    of that yet, a committed transaction goes straight into memory. A commit without a proposal ends the
    connection.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
    lines: [570, 730]
  also: [ZOOKEEPER-4394]
  reference: S7
  status: modelled

- id: zookeeper.new-leader
  says: >-
    Before a follower acknowledges NEWLEADER, it writes everything to disk that it knows to be committed.
  details: >-
    If it received the leader's tree or truncated its log, it writes a snapshot. Then it logs and applies the
    committed transactions, and then it writes the epoch as its current one.

    Older versions wrote different things. Under `all` the follower logged everything that it had received and
    applied nothing of it. Under `queued` it only handed everything to its log thread, which could write it later.
    Under `none` it logged nothing.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
    lines: [746, 821]
  also: [ZOOKEEPER-3911, ZOOKEEPER-4646, ZOOKEEPER-4685]
  reference: S8
  choice: zookeeper.newLeaderLog
  history:
    - { is: none, until: 3.7.0, backports: [3.5.10, 3.6.3], see: ZOOKEEPER-3911 }
    - { is: queued, until: 3.9.2, backports: [3.8.5], see: ZOOKEEPER-4646 }
    - { is: all, until: 3.9.3, see: ZOOKEEPER-4394 }
  status: modelled

- id: zookeeper.new-leader-epoch
  says: >-
    A follower writes the leader's epoch to disk only after the history that belongs to it.
  details: >-
    A crash between the two must not leave a server that claims an epoch without its history. Under `beforeLog` it
    wrote the epoch first. Under `atUpToDate`, which was never released, it writes the epoch only when it begins to
    serve.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
    lines: [810, 814]
  also: [ZOOKEEPER-4643, ZOOKEEPER-4785, ZOOKEEPER-1282]
  reference: S8
  choice: zookeeper.newLeaderEpoch
  history:
    - { is: beforeLog, until: 3.9.2, backports: [3.8.5], see: ZOOKEEPER-4643 }
  status: modelled

- id: zookeeper.synchronised-transactions
  says: >-
    A follower remembers the transactions that it applies while it synchronises, so that it can send them to others
    when it leads.
  details: >-
    Under `whenLogged` it remembered only those that it logged. Under `notRemembered` it remembered none of them.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
    lines: [790, 800]
  also: [ZOOKEEPER-4925]
  reference: S8
  choice: zookeeper.syncedTransactions
  history:
    - { is: whenLogged, until: 3.9.3, see: ZOOKEEPER-4394 }
    - { is: notRemembered, until: 3.9.4, see: ZOOKEEPER-4925 }
  unnoticed:
    whenLogged: >-
      If a follower logs only committed transactions before it acknowledges NEWLEADER, it also logs everything that
      it applies then, and so remembers it. The two rules differ only under older values of other choices.
  status: modelled

- id: zookeeper.looking-database
  says: >-
    A server that looks for a leader again first applies its whole log, so that it votes with everything that it
    has.
  details: >-
    It keeps its tree in memory. A server that had not begun to serve applies nothing.
    Under `asItWas` it left the tree as it was, and voted with less than its log had.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
    lines: [922, 954]
  also: [ZOOKEEPER-2845]
  reference: B14
  choice: zookeeper.lookingDatabase
  history:
    - { is: asItWas, until: 3.5.4, backports: [3.4.12], see: ZOOKEEPER-2845 }
  status: modelled

- id: zookeeper.looking-log-thread
  says: >-
    Before a server looks for a leader again, its log thread has written everything that it was given, and has
    stopped.
  details: >-
    Under `leftRunning` the thread continued during the election. Under `stoppedLate` it stopped only after the
    server had applied its log, so the server's tree lacked the last transactions.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
    lines: [956, 972]
  also: [ZOOKEEPER-4712, ZOOKEEPER-4541]
  reference: B14
  choice: zookeeper.lookingLogThread
  history:
    - { is: stoppedLate, until: 3.7.0, backports: [3.5.10, 3.6.3], see: ZOOKEEPER-3642 }
    - { is: leftRunning, until: 3.9.3, see: ZOOKEEPER-4712 }
  status: modelled

- id: zookeeper.incomplete-snapshot
  says: >-
    A learner that loses its leader forgets a tree that it has received from the leader but not yet written to a
    snapshot.
  details: >-
    The next leader must not build on a tree that is on no disk. Under `kept` the learner continued with that tree
    as if it were its own. Until it synchronises again, a learner loads its disk whenever it loses a leader.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
    lines: [922, 954]
  also: [ZOOKEEPER-3642]
  reference: B14
  choice: zookeeper.incompleteSnapshot
  history:
    - { is: kept, until: 3.7.0, backports: [3.5.10, 3.6.3], see: ZOOKEEPER-3642 }
  status: modelled

- id: zookeeper.incomplete-truncation
  says: >-
    A learner that loses its leader after TRUNC keeps the transactions that it has applied but not yet written.
  details: >-
    After TRUNC it applies commits in memory only, and writes a snapshot at NEWLEADER. If the connection breaks before
    that, it names the last of them as its own, and no leader sends them again. So its log gets a gap. Under `cleared`
    it loads its disk again, as it does after SNAP.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
    lines: [910, 926]
  also: [ZOOKEEPER-5094]
  choice: zookeeper.incompleteTruncation
  unnoticed:
    cleared: This is the safer rule, and no release has it.
  status: modelled

- id: zookeeper.zxid-gaps
  says: >-
    A server refuses a transaction that does not follow the previous one of its epoch.
  details: >-
    A learner checks the proposals of its synchronisation, and every server checks what it adds to its committed log. At a
    gap it leaves its leader, and it does not start from a log with a gap after its snapshot. A gap before the first
    transaction or at the end of an epoch passes. Under `accepted` no server checked.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZKDatabase.java
    lines: [322, 355]
  also: [ZOOKEEPER-4925]
  choice: zookeeper.zxidGaps
  history:
    - { is: accepted, until: 3.9.4, see: ZOOKEEPER-4925 }
  unnoticed:
    accepted: It matters only once another bug has left a gap.
  status: modelled
  coarse: >-
    A running server that has to load a log with a gap tries that forever. In the model its process ends. A server whose
    commit thread meets a gap leaves at once, and not after its next packet.
  hides: none found

- id: zookeeper.fuzzy-transfer
  says: >-
    A leader continues to apply transactions while it sends its tree to a learner.
  details: >-
    So the learner can get a tree that is newer than the zxid that comes with it. The leader also sends these
    transactions afterwards, and it changes nothing to apply them twice. Under `atOnce` the tree is sent in one
    step.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LearnerHandler.java
    lines: [570, 605]
  also: [ZOOKEEPER-3104]
  reference: S6, R4
  choice: zookeeper.snapshotTransfer
  unnoticed:
    atOnce: >-
      This is a coarser model. A tree that is sent in one step is one of the possible trees.
  status: modelled

- id: zookeeper.difference-zxid
  says: >-
    While a learner gets the transactions that it lacks, its last zxid is that of the last transaction that it has
    applied.
  details: >-
    Only a snapshot or a truncation moves the zxid at once. Under `atOnce` the learner counted as already being at
    the end of the missing transactions. If it lost its leader meanwhile, it lacked transactions that nobody sent
    again.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
    lines: [586, 628]
  also: [ZOOKEEPER-2355]
  reference: S7
  choice: zookeeper.differenceZxid
  history:
    - { is: atOnce, until: 3.5.4, backports: [3.4.11], see: ZOOKEEPER-2355 }
  status: modelled

- id: zookeeper.new-leader-steps
  says: >-
    Before a learner acknowledges NEWLEADER, it can crash between any two of its steps.
  details: >-
    The steps are to write a snapshot, the log and the epoch. One thread takes them all, so the learner reads no packet
    and does not leave meanwhile. Other threads and servers continue. Under `atOnce` they are one step.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
    lines: [738, 810]
  also: [ZOOKEEPER-4643]
  reference: S8
  choice: zookeeper.newLeaderSteps
  unnoticed:
    atOnce: >-
      This is a coarser model. All steps without an interruption are one of the possible orders.
  status: modelled
