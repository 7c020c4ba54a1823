# See it happen: quorate replay traces/incident.yaml
model: cluster
config:
  kafka:
    profile: "2.2"
    retries: 3
    ssl.keystore.type: JKS
    topics:
      - orders
events:
  - write
  - reassign orders-0 3 2 1
  - crash 2
  - write
