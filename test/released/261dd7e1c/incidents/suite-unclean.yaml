# See it happen: quorate replay f/acknowledged-records-survive.yaml
model: cluster
config:
  kafka:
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
  - elect-unclean orders-0
