# See it happen: quorate replay traces/acknowledged-records-survive.yaml
model: cluster
config:
  kafka:
    profile: kafka-0.10
    brokers: 2
    default.replication.factor: 2
    min.insync.replicas: 1
    topics:
      - orders
property: acknowledged-records-survive
events:
  - crash 2
  - write
  - crash 1
  - restart 2
