# How the quorum of controllers keeps the metadata of a cluster.

- id: kraft.commit
  says: >-
    The controller responds to a request once a majority of the quorum has the records behind it.
  details: >-
    Requests that write nothing wait too, if they have read records that are not committed yet. Brokers read
    only committed records.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/QuorumController.java
    lines: [802, 864]
  also: [KIP-631]
  reference: CX2, CX3
  choice: kraft.answers
  status: modelled
  coarse: >-
    With `grain: log` the controllers are one process. A batch is committed as a whole, together with those before it.
  hides: none found

- id: kraft.failover
  says: >-
    A controller that is replaced can lose the records that are not committed, and responds to none of the requests
    behind them.
  details: >-
    The next controller has some of these records, and commits them. So a request without a response may have been
    done.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/QuorumController.java
    lines: [1214, 1230]
  reference: CX6
  status: modelled
  coarse: >-
    The next controller takes over at once. In between, brokers and clients continue as they do here when the
    controller does nothing for a while. There is no clock, so elections cannot time out without end.
  hides:
    - see: bitnami/charts#20403
      says: >-
        The controllers of a new cluster elected one leader after another, without end.

- id: kraft.failed-replay
  says: >-
    A standby controller stops if it fails to apply a committed record.
  details: >-
    Under `skips` it logged the error and continued. Its log is complete, so the others can still elect it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/controller/QuorumController.java
    lines: [972, 981]
  choice: kraft.failedReplay
  history:
    - { is: skips, until: 3.4.0, backports: [3.3.2], see: KAFKA-14275 }
  status: modelled
  coarse: >-
    The error does not happen again after a restart. The model knows that a controller has skipped a record, but not
    which one. A property is violated when that controller is elected. The wrong decisions that follow are left out.
  hides: none found

- id: kraft.sessions
  says: >-
    A new controller gives a session to every broker that is not fenced, and fences it if no heartbeat comes.
  details: >-
    It does not know which brokers were about to expire or to shut down. Under `none` it knows only those whose
    heartbeats arrive. Under `all`, fenced brokers get a session too, and are fenced again at its end.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ClusterControlManager.java
    lines: [314, 326]
  also: [KAFKA-18138]
  reference: CB7
  choice: kraft.failoverSessions
  history:
    - { is: all, from: 4.0.0, until: 4.1.0, see: KAFKA-19130 }
  unnoticed:
    all: A broker registers later, and an unclean election that the topic allows can come sooner.
  status: modelled
  coarse: >-
    There is no clock. The session of a broker that cannot reach the controller ends at any time, and that of
    another one only as a fault, within a budget. Loading metadata takes no time.
  hides:
    - see: KAFKA-19586
      says: >-
        A broker freezes while it loads the metadata in a rolling restart, and is fenced.
