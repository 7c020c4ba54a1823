# See it happen: quorate replay f/incident.yaml
model: kraft
config:
  kafka:
    brokers: 2
    default.replication.factor: 2
    min.insync.replicas: 1
    topics:
      - orders
failsCheck: true
events:
  - - write acks=1
    - crash 1
