# What servers write to disk, and how they use it after a restart, at the levels of detail `zab` and `server`.

- id: zookeeper.last-zxid
  says: >-
    A server votes with the last transaction of its database, whether that comes from its log or from a snapshot.
  details: >-
    There can be a snapshot without a log after it. A server that has no files for its epochs takes its epoch from
    the same place. Under `log` the server used only its log, so one with a snapshot and no log counted as empty.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
    lines: [1386, 1391]
  also: [ZOOKEEPER-582]
  reference: E1, R2
  choice: zookeeper.lastZxid
  history:
    - { is: log, until: 3.3.0, see: ZOOKEEPER-582 }
  status: modelled

- id: zookeeper.epoch-files
  says: >-
    A server writes a new epoch to its disk before it uses that epoch.
  details: >-
    If it cannot write the epoch, the epoch counts as never offered. Under `memoryFirst` the server still used an
    epoch that it could not write.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
    lines: [2346, 2356]
  also: [ZOOKEEPER-2307]
  reference: R3
  choice: zookeeper.epochFiles
  history:
    - { is: memoryFirst, until: 3.7.0, backports: [3.5.8, 3.6.3], see: ZOOKEEPER-2307 }
  status: modelled

- id: zookeeper.truncated-snapshot
  says: >-
    A server that has truncated its log loads its newest snapshot, even if that is newer than the truncation point.
  details: >-
    Such snapshots exist, because a leader writes one as soon as it is elected. It has everything that the leader has,
    committed or not. A learner that synchronises with that leader can write the same transactions to its own snapshot.
    So the server keeps what it should have truncated.

    Under `passedOver` it loads an older snapshot. If it cannot rebuild the tree from one, as after SNAP, its leader
    sends SNAP instead of TRUNC. That snapshot replaces the learner's snapshot and log in one step.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZKDatabase.java
    lines: [611, 623]
  also: [ZOOKEEPER-4837]
  reference: R2
  choice: zookeeper.snapshotAfterTruncation
  unnoticed:
    passedOver: This is the safer rule, and no release has it.
  status: modelled

- id: zookeeper.truncated-log
  says: >-
    At TRUNC, a learner cuts its log after the first transaction at or above the zxid.
  details: >-
    If the learner has that zxid only in a snapshot, the next transaction stays in its log. The learner loads it, and
    serves it. If the log has no transaction at or above the zxid, the process ends. Under `exact` the learner removes
    every transaction above the zxid, and goes on.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnLog.java
    lines: [481, 502]
  choice: zookeeper.truncatedLog
  unnoticed:
    exact: This is the safer rule, and no release has it.
  status: modelled

- id: zookeeper.log-before-snapshot
  says: >-
    A snapshot leaves the log before it on disk, and a leader sends transactions from that log too.
  details: >-
    After SNAP or TRUNC, a learner writes its leader's history to a snapshot only. Its log then lacks those
    transactions, and can still have some that were never committed. When it leads, it takes that log for its history.
    Under `dropped` a learner deletes its old log once it has written such a snapshot.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZKDatabase.java
    lines: [387, 427]
  also: [ZOOKEEPER-2846]
  choice: zookeeper.logBeforeSync
  unnoticed:
    dropped: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    Nothing purges old files, as with the default `autopurge.purgeInterval=0`.
  hides: none found

- id: zookeeper.multi-progress
  says: >-
    A transaction with several changes counts as applied only after the last of them.
  details: >-
    A snapshot that begins in the middle of a multi therefore carries the zxid before it, and the whole multi is
    replayed. Under `firstChange` the multi counted as applied after its first change, so such a snapshot lost the
    others.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/DataTree.java
    lines: [1078, 1108]
  also: [ZOOKEEPER-3127]
  reference: Z7
  choice: zookeeper.multiProgress
  history:
    - { is: firstChange, until: 3.5.5, see: ZOOKEEPER-3127 }
  status: modelled

- id: zookeeper.replay
  says: >-
    Replaying a transaction on a snapshot that already has it, or has later ones, gives the same tree as applying
    it once.
  details: >-
    The parent of a deleted node still gets the zxid of that change. Its counter is the one in the transaction. A
    node is left out if it cannot be created because its parent is gone.

    Older versions did this differently. Under `withoutPzxid` the parent did not get the zxid if the child was
    already gone. Under `parentRequired` a server did not start if the parent of a node was gone. Under `counted` a
    server counted the changes of children as it applied them, and missed those for which nothing was left to do.
    Under `withoutSessionPzxid` the parent missed the zxid only if the end of a session had deleted the child.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/DataTree.java
    lines: [534, 575]
  also: [ZOOKEEPER-1046, ZOOKEEPER-1573, ZOOKEEPER-3125, ZOOKEEPER-3145]
  reference: R4, Z8
  choice: zookeeper.replay
  history:
    - { is: counted, until: 3.4.0, see: ZOOKEEPER-1046 }
    - { is: parentRequired, from: 3.4.2, until: 3.4.6, see: ZOOKEEPER-1573 }
    - { is: withoutPzxid, until: 3.5.5, see: ZOOKEEPER-3125 }
    - is: withoutSessionPzxid
      until: 3.6.0
      see: ZOOKEEPER-3145
      bug:
        says: After a replay of the log, a parent lacks the zxid of a child that the end of a session has deleted.
        harm: divergence
  status: modelled

- id: zookeeper.multi-rollback
  says: >-
    A leader that rolls back a multi restores the pending state of all nodes in the multi and of their parents.
  details: >-
    The pending state is what a node will be once the proposals in flight are applied. Under `forgetsParents` the
    parents went back to their applied state.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/PrepRequestProcessor.java
    lines: [213, 292]
  also: [ZOOKEEPER-1624]
  reference: Z7
  choice: zookeeper.multiRollback
  history:
    - { is: forgetsParents, until: 3.4.6, see: ZOOKEEPER-1624 }
  status: modelled

- id: zookeeper.disk-errors
  says: >-
    A server that cannot write to its log stops serving and looks for a leader, and keeps in memory what it has applied.
  details: >-
    It can have applied a committed transaction before its log thread had written it. If the disk works again, its leader
    sends only later transactions, so the log has a gap, and the next restart loses a transaction. A full disk is enough.
    Under `reloaded` the server loads its disk again, and gets what it lacks from its leader.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/SyncRequestProcessor.java
    lines: [221, 223]
  also: [ZOOKEEPER-4882]
  choice: zookeeper.memoryAhead
  status: modelled
  coarse: >-
    Writing a snapshot never fails with an error.
  hides:
    - see: ZOOKEEPER-3082
      until: 3.6.0
      says: >-
        A full disk leaves empty snapshots, and the purge then deletes the valid ones.

- id: zookeeper.failed-truncation
  says: >-
    A learner that cannot truncate its log exits.
  details: >-
    Under `goesOn` it looked for a leader with its snapshot files closed, and silently wrote no snapshot until a
    truncation succeeded. If a leader then sent its tree, the learner had it only in memory. After a restart it
    served its old history and the transactions that it had logged since.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java
    lines: [513, 535]
  also: [ZOOKEEPER-3701]
  choice: zookeeper.failedTruncation
  history:
    - is: goesOn
      from: 3.4.4
      until: 3.5.7
      see: ZOOKEEPER-3701
      bug:
        says: After a failed truncation, a server silently writes no more snapshots.
        harm: divergence
  status: modelled
  coarse: >-
    A failed truncation removes nothing, and the log can still be written afterwards.
  hides: none found

- id: zookeeper.session-progress
  says: >-
    A server updates its sessions before it counts the start or end of a session as applied.
  details: >-
    Under `zxidFirst` a snapshot could begin in between. It claimed the transaction and had the old sessions, so a
    server that started from it knew other sessions than the rest.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
    lines: [1851, 1891]
  also: [ZOOKEEPER-3144]
  choice: zookeeper.sessionProgress
  history:
    - is: zxidFirst
      until: 3.6.0
      see: ZOOKEEPER-3144
      bug:
        says: A snapshot claims the start or end of a session, but has the sessions from before it.
        harm: divergence
  status: modelled
  coarse: >-
    Only a snapshot that a learner writes to its own disk can begin in between.
  hides: none found
