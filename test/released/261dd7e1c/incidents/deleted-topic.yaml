# See it happen: quorate replay traces/incident.yaml
model: cluster
config:
  kafka:
    topics:
      - orders
events:
  - write
  - delete-topic orders
  - write
