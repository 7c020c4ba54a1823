# See it happen: quorate replay traces/incident.yaml
model: kraft
config:
  kafka:
    auto.create.topics.enable: true
    topics:
      - orders
events:
  - write
  - delete-topic orders
  - write
