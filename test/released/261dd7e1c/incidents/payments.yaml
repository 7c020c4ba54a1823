# See it happen: quorate replay traces/incident.yaml
model: kraft
config:
  kafka:
    topics:
      - orders
      - payments
events:
  - crash 3
  - write payments-0
  - lose-disk 2
