# How servers find a leader by notifications, at the level of detail `server` with `election: fast`.

- id: zookeeper.election-messages
  says: >-
    A server that looks for a leader begins a new round, votes for itself and sends its vote to all voters.
  details: >-
    The vote names the candidate, the candidate's last zxid and epoch, and the round. It also says that the sender
    is looking for a leader. The server sends it again whenever its vote changes. A server without a vote names
    nobody at first.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java
    lines: [935, 946]
  reference: E1
  status: modelled
  coarse: >-
    A server receives its own vote at once. Receiving a notification and acting on it are one step. A real server
    responds in one thread and counts votes in another.
  hides:
    - see: ZOOKEEPER-3769
      until: 3.7.0
      backports: [3.5.8, 3.6.1] # f6df585ba4f, 68466c8767f
      says: >-
        After one incomplete notification, a server receives no more votes until it restarts.

- id: zookeeper.election-rounds
  says: >-
    A server that looks for a leader counts only the votes of its own round, and moves on when it receives one of a
    later round.
  details: >-
    For a later round it forgets the votes that it has. It then votes for the better of itself and the candidate in
    the vote that it received, and sends its new vote to all voters. It ignores a vote of an earlier round. It
    counts a vote of the same round. If that vote is better than its own, it adopts it and sends it to all voters.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java
    lines: [999, 1034]
  reference: E3, E4, E5
  status: modelled

- id: zookeeper.election-end
  says: >-
    An election ends for a server when a quorum has exactly the same vote as the server itself.
  details: >-
    The votes must agree in leader, zxid, epoch and round. Under `everybody` the election also ended when every
    server had voted, for whichever candidate, and when a server of the same round said that it leads.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java
    lines: [1033, 1062]
  also: [ZOOKEEPER-975]
  reference: E6
  choice: zookeeper.electionEnd
  history:
    - { is: everybody, until: 3.4.0, see: ZOOKEEPER-975 }
  status: modelled

- id: zookeeper.election-answers
  says: >-
    A server that has found a leader names it to every server that is still looking for one.
  details: >-
    It responds to each notification at once. A server that is itself looking responds only if the other one is in
    an earlier round, and sends its own vote. A server without a vote always gets a response. It names the leader
    that the receiver has found, or had found before it began to look. The receiver does nothing else with such a
    notification.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java
    lines: [339, 466]
  reference: E4, E10
  status: modelled

- id: zookeeper.election-resend
  says: >-
    A server repeats its latest notification after a lost connection, and repeats its vote when it has received
    nothing for a while.
  details: >-
    Only the newest notification from one server to another waits to be sent. A repeated vote goes to all voters
    and to the server itself.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java
    lines: [1238, 1300]
  reference: E1
  status: modelled
  coarse: >-
    The newest notification stays in flight whatever happens to connections and processes, and is received once. A
    vote is repeated only if that makes a difference to the sender or to the receiver.
  hides: none found

- id: zookeeper.election-connections
  says: >-
    Two servers exchange their votes over one connection, which the server with the larger number opens, and each
    connection is opened on its own.
  details: >-
    A server with the smaller number also connects, to ask the other one to connect back. Under `oneAfterAnother` a
    server opened one connection at a time. While it waited for a server that did not respond, it sent no votes to
    the others. In Kubernetes, connections to a stopped server time out like this. Under `toWildcard` a server knows
    its own address only as the wildcard address, and sends that when it asks the other one to connect back. So the
    other one connects to itself. A server that has restarted hears from it only when that one looks for a leader
    too.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java
    lines: [463, 640]
  also: [ZOOKEEPER-3756, ZOOKEEPER-2930, ZOOKEEPER-2164]
  choice: zookeeper.electionConnections
  history:
    - { is: oneAfterAnother, until: 3.7.0, backports: [3.5.8, 3.6.1], see: ZOOKEEPER-3756 }
  status: modelled
  coarse: >-
    Under `oneAfterAnother` a server sends no votes as long as another one is isolated. A real server sends them
    late, after each attempt has timed out. So it can still elect a leader if it is lucky.
  hides:
    - see: ZOOKEEPER-2836
      until: 3.6.0
      says: >-
        A server stops accepting election connections after its wait for them has timed out three times in a row.
    - see: ZOOKEEPER-3084
      until: 3.6.0
      says: >-
        A server that cannot open its election port keeps running, and no other server can connect to it.
    - see: ZOOKEEPER-3320
      until: 3.6.0
      backports: [3.5.6] # eb2de507105
      says: >-
        A server whose own host name does not resolve for a few seconds gives up its election port until it restarts.
    - see: ZOOKEEPER-3991
      from: 3.6.0
      until: 3.7.0
      backports: [3.6.3] # 7655bb83990
      says: >-
        A server that could not resolve its own host name fails to open its election port even after the name
        resolves.
    - see: ZOOKEEPER-4787
      from: 3.7.0
      until: 3.9.4
      backports: [3.8.5] # e54af8dae9f
      says: >-
        A server can fail to join an election if its default character set is not UTF-8.

- id: zookeeper.election-keepalive
  says: >-
    A server notices that an election connection has died only after many minutes, unless TCP keepalive is on.
  details: >-
    Until then its votes get lost, because it assumes that the connection works and opens no other. A firewall that
    forgets idle connections is enough. The connection is also replaced when one of the two servers restarts.
    Keepalive is off by default.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java
    lines: [850, 854]
  also: [ZOOKEEPER-1748]
  choice: zookeeper.electionKeepAlive
  status: modelled

- id: zookeeper.established-leader
  says: >-
    A server joins an existing leader if a quorum follows that leader and the leader itself says that it leads.
  details: >-
    The server counts the notifications of servers that follow or lead in two ways. Those of its own round count
    together with the votes of that round, whichever epoch they name. All of them, of any round, also count among
    themselves. If a quorum has
    found the same leader in one of these sets, and the leader's own notification is in the same set, the server
    joins the leader in its round. Under `ever` the leader's notification could be from any round.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java
    lines: [1140, 1177]
  also: [ZOOKEEPER-3537]
  reference: E7, E8
  choice: zookeeper.leaderHeard
  history:
    - { is: ever, until: 3.6.0, see: ZOOKEEPER-3537 }
  status: modelled

- id: zookeeper.leader-round
  says: >-
    If others name a server as their leader, it leads only if they found it in its current round.
  details: >-
    Under `ignored` it went back to the round that they named, and led there alone.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java
    lines: [787, 808]
  also: [ZOOKEEPER-1514]
  reference: E8
  choice: zookeeper.leaderRound
  history:
    - { is: ignored, until: 3.4.4, see: ZOOKEEPER-1514 }
  status: modelled

- id: zookeeper.same-votes
  says: >-
    Servers outside an election have found the same leader if they name the same server and the same epoch.
  details: >-
    The round and the zxid can differ between servers that elected the leader and servers that joined later. Under
    `whole` these had to be the same too.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Vote.java
    lines: [107, 162]
  also: [ZOOKEEPER-1732, ZOOKEEPER-1805, ZOOKEEPER-1818]
  reference: E8
  choice: zookeeper.sameVotes
  history:
    - { is: whole, until: 3.4.6, see: ZOOKEEPER-1732 }
  status: modelled

- id: zookeeper.vote-refresh
  says: >-
    Once a server serves, its notifications name the epoch that it has agreed on with its leader.
  details: >-
    Under `never` it kept naming the epoch in its vote. That one differs between servers that elected the leader
    and servers that joined later.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
    lines: [2672, 2678]
  also: [ZOOKEEPER-1732]
  reference: E11
  choice: zookeeper.voteRefresh
  history:
    - { is: never, until: 3.4.6, see: ZOOKEEPER-1732 }
  unnoticed:
    never: >-
      All servers under a leader have its vote from those that elected it, and those voted with the epoch that it
      had on disk then. So the epochs that they name are old but equal. They differ only while a server follows an
      earlier term of the same leader and has not noticed, and that ends on its own. No property was violated in
      900,000 states of an ensemble with a crash, and in 30,000 random runs.
  status: modelled

- id: zookeeper.late-answers
  says: >-
    A server ignores a response that arrives after its election, unless it is looking for a leader again by then.
  details: >-
    In that case the response counts like any other. Under `dropped` a response gets lost with the election that it
    belongs to.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java
    lines: [408, 410]
  reference: E8
  choice: zookeeper.lateAnswers
  unnoticed:
    dropped: >-
      This is a coarser model. The same server could have said in time what a late response says.
  status: modelled

- id: zookeeper.disloyal-voter
  says: >-
    A leader that waits for its learners can give up early if a server that voted for it is looking for a leader
    again.
  details: >-
    This needs a configured time limit below initLimit, and happens only after that time.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
    lines: [1449, 1466]
  also: [ZOOKEEPER-3109]
  reference: E12
  status: out of scope
  reason: >-
    It is off by default, and it only concerns time. There is no clock here, so a leader without a quorum can give
    up at any time.

- id: zookeeper.election-by-oracle
  says: >-
    Whatever messages an election uses, its winner has the best history among a quorum, and that quorum then
    follows it.
  details: >-
    So a model of the later phases can have the whole election in one step. Under `oracle` it does, and under
    `oracleWithEpoch` the same step also decides the new epoch. Under `fast` the servers exchange every
    notification. A server that comes later finds the leader only if a quorum still follows it.
  source:
    document: "Multi-Grained Specifications for Distributed System Model Checking and Verification (EuroSys 2025)"
    section: "3"
  reference: E6, D2
  choice: zookeeper.election
  unnoticed:
    oracle: >-
      This is a coarser model. An election in one step is one for which no message came too late.
    oracleWithEpoch: >-
      This is a coarser model. An election in one step is one for which no message came too late, and neither did
      the messages that decide the epoch.
  status: modelled
