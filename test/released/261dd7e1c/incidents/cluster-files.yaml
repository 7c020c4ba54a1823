# See it happen: quorate replay traces/incident.yaml
model: kraft
config:
  kraft:
    controllers: 1
    grain: raft
  kafka:
    profile: kafka-4.4
    brokers: 3
    default.replication.factor: 3
    min.insync.replicas: 1
    unclean.leader.election.enable: false
    auto.create.topics.enable: true
    auto.leader.rebalance.enable: true
    acks: all
    retries: 2147483647
    max.in.flight.requests.per.connection: 5
    topics:
      orders: {}
events:
  - crash 2
  - crash 3
  - write
  - lose-disk 1
  - restart 2
