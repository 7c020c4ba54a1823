# What happens when a server's threads fail or stop, at the level of detail `server`.

- id: zookeeper.failed-leader
  says: >-
    A leader whose log thread has failed steps down.
  details: >-
    Under `stays` it stopped serving but continued to ping its followers, so they elected no other leader. Still
    older releases ended the process, which is a crash here.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
    lines: [807, 811]
  also: [ZOOKEEPER-2247]
  choice: zookeeper.failedLeader
  history:
    - is: stays
      from: 3.4.7
      until: 3.4.9
      see: ZOOKEEPER-2247
      bug:
        says: A leader whose log fails stops serving, but still pings its followers, so they elect no other leader.
        harm: outage
    - is: stays
      from: 3.5.1
      until: 3.5.3
      see: ZOOKEEPER-2247
      bug:
        says: A leader whose log fails stops serving, but still pings its followers, so they elect no other leader.
        harm: outage
  status: modelled
  coarse: >-
    Under `stays` the leader handles no packet at all. A learner whose log thread fails always looks for a leader.
  hides: none found

- id: zookeeper.leader-shutdown
  says: >-
    A leader that has lost its quorum releases its lock before it waits for its log thread.
  details: >-
    The thread needs that lock to acknowledge a proposal. Under `withLock` each waited for the other, and the server
    neither served nor looked for a leader until it was restarted.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
    lines: [836, 850]
  also: [ZOOKEEPER-2380]
  choice: zookeeper.leaderShutdown
  history:
    - is: withLock
      from: 3.5.0
      until: 3.5.2
      see: ZOOKEEPER-2380
      bug:
        says: A leader deadlocks while it steps down, and neither serves nor looks for a leader until it is restarted.
        harm: outage
  status: modelled

- id: zookeeper.looking-commit-thread
  says: >-
    A server that looks for a leader tells its commit thread to stop, but does not wait for it.
  details: >-
    A thread that stalls until the server has synchronised again can apply an old write over newer data. Under
    `awaited` the server waits. ZooKeeper made that change, and reverted it before any release.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/CommitProcessor.java
    lines: [630, 642]
  also: [ZOOKEEPER-3598]
  choice: zookeeper.lookingCommitThread
  status: modelled
  coarse: >-
    The thread stalls only as a fault, within a budget, on a learner that is about to set a node's data. The late
    write fires no watch and is not kept for other learners.
  hides: none found
