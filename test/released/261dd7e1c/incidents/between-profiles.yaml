# See it happen: quorate replay traces/incident.yaml
model: cluster
config:
  kafka:
    version: 2.6.1
    enable.idempotence: false
    num.partitions: 2
    topics:
      - orders
leader: 2
events:
  - write
  - crash 2
  - restart 2
  - write
