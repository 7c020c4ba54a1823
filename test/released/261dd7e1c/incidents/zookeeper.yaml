# See it happen: quorate replay traces/incident.yaml
model: zookeeper
config:
  zookeeper:
    profile: 3.4.14
events:
  - create plain
  - crash leader
  - create plain
