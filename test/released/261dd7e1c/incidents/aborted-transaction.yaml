# See it happen: quorate replay traces/incident.yaml
model: kraft
config:
  kafka:
    topics:
      - orders
events:
  - begin-transaction
  - send-record
  - abort-transaction
  - read-committed
