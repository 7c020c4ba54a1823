# See it happen: quorate replay traces/incident.yaml
model: kraft
config:
  kafka:
    topics:
      - orders
events:
  - crash 2
  - crash 3
  - write
  - restart 2
  - restart 3
  - crash 1
  - restart 1
  - write
