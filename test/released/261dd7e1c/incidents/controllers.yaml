# See it happen: quorate replay traces/incident.yaml
model: kraft
config:
  kafka:
    profile: 3.7.2
    topics:
      - orders
  kraft:
    grain: raft
events:
  - write
  - crash-controller 1
  - crash-controller 2
  - crash 1
  - write
