# Violated: Two brokers never act as the coordinator in the same epoch. Wrong here: an election does not raise the epoch of the coordinator
# The trace has 1 step.
# See it happen: quorate replay traces/kafka/published/transactions/TCsHaveDifferentEpochs.yaml

format: quorate-trace/2
property: TCsHaveDifferentEpochs
says: "Two brokers never act as the coordinator in the same epoch. Wrong here: an election does not raise the epoch of the coordinator"
model: kafka/published/transactions
baseline: defaults-2026
config:
  clients: 1
  coordinatorEpoch: reused
found: { by: random, seed: 1, path: "1:0:0", runs: 2, steps: 17, shrunkFrom: 9, shortest: true }
where: { brokers: [ 1, 2 ], epoch: 1 }
steps:
  - action: ElectLeader # 1
    choice: { broker: 2 }
    changes:
      brokers.2.leader: 1 → 2
      leader: 1 → 2
      electionCtr: 0 → 1
