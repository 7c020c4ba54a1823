model: kraft
about: The last replica in sync loses power, and a stale one is elected
config:
  kafka: { brokers: 2, topics: [orders], default.replication.factor: 2, min.insync.replicas: 1 }
leader: 1
events:
  - crash 2
  - write
  - crash 1
  - restart 2
  - elect-unclean
