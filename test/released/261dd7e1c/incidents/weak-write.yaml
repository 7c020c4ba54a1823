# See it happen: quorate replay traces/incident.yaml
model: kraft
config:
  kafka:
    retries: 3
    acks: 1
    topics:
      - orders
events:
  - - write acks=1
    - crash leader
  - write
