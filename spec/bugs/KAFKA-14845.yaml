id: KAFKA-14845
system: kafka
says: >-
  A broker that misses its registration response and then loses its session treats its own znode as another broker's, and stays unregistered.
choice: {}
mended:
  kafka.unknownRegistration: awaited
rules: [kafka.unknown-registration, kafka.broker-registration]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 1
    clients: 0
    vanishedRegistration: retried
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 }
  start: settled
  inFlight: kept
  prompt: [clients, control, fetches, checkpoints]
  budgets:
    authenticationFailures: 1
    sessionExpiries: 1
    serverCrashes: 0
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: cluster-heals
length: 9
affected: every release with ZooKeeper
fixed: not yet
fix: >-
  No fix was released. A proposed change lets the broker retry for a while. In the model, it registers when the node is gone.
harm: outage
takes: A lost response, then a lost session
workaround: Restart the broker
needs: [zookeeper]
symptoms:
  - NodeExistsException for /brokers/ids
  - Error while creating ephemeral node, node already exists and owner does not match current session
story:
  - >-
    The session of a broker expires. The broker opens a new one and registers.
  - >-
    The connection breaks before the response arrives, and ZooKeeper rejects the authentication of the next one. So the broker opens a third session.
  - >-
    Its id is still registered by the second session. The broker remembers only the first one, treats the node as that of another broker, and gives up.
  - >-
    The second session expires, and its node is gone. The broker runs and is not registered.
source:
  document: https://github.com/apache/kafka/pull/13558
  section: The description and the test
sure: high
real:
  is: cannot be staged
  because: "Step 9: FailAuthentication broker 1, connection lost needs a hook inside a server."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/KAFKA-14845.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
