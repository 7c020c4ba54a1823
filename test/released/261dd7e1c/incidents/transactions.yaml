# See it happen: quorate replay traces/incident.yaml
model: kraft
config:
  kafka:
    min.insync.replicas: 1
    auto.offset.reset: latest
    topics:
      - orders
  transactions:
    application: exactly-once
events:
  - process-input
  - crash 1
  - read-committed
