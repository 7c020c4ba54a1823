# Violated: Two clients never have the same producer id with the same epoch. Wrong here: a new producer gets the epoch of the one before it
# The trace has 8 steps.
# See it happen: quorate replay traces/kafka/published/transactions/ClientsHaveDifferentProducerEpochs.yaml

format: quorate-trace/2
property: ClientsHaveDifferentProducerEpochs
says: "Two clients never have the same producer id with the same epoch. Wrong here: a new producer gets the epoch of the one before it"
model: kafka/published/transactions
baseline: defaults-2026
config:
  brokers: 1
  maxElections: 0
  producerEpoch: reused
found: { by: random, seed: 1, path: "0:0:0", runs: 10, steps: 149, shrunkFrom: 8, shortest: true }
where: { clients: [ 1, 2 ], pid: 1, epoch: 0 }
steps:
  - action: SendInitPidRequest # 1
    choice: { client: 1 }
    changes:
      clients.1.state: Ready → SentInitPidRequest
      messages.1: "none → {type: InitPidRequest, client: 1, broker: 1}"
  - action: ReceiveInitPidRequest # 2
    choice: { client: 1, broker: 1 }
    changes:
      brokers.1.txn: "none → {state: Empty, pid: 1, epoch: -1, lastEpoch: -1}"
      brokers.1.transition: "none → {state: Empty, pid: 1, epoch: 0, lastEpoch: -1}"
      brokers.1.log: "+ {txn: {state: Empty, pid: 1, epoch: 0, lastEpoch: -1}, response: {typ…"
      messages.1: "{type: InitPidRequest, client: 1, broker: 1} → none"
      delivered.1: "[] → [InitPidRequest 1]"
      pidSource: 0 → 1
  - action: CommitTxnLogAppend # 3
    choice: { broker: 1 }
    changes:
      brokers.1.txn.epoch: -1 → 0
      brokers.1.transition: "{state: Empty, pid: 1, epoch: 0, lastEpoch: -1} → none"
      brokers.1.hwm: 0 → 1
      messages.1: "none → {type: InitPidResponse, client: 1, broker: 1, code: OK, pid: 1, epoch…"
  - action: ReceiveInitPidResponse # 4
    choice: { client: 1, broker: 1 }
    changes:
      clients.1.state: SentInitPidRequest → HasPid
      clients.1.coordinator: none → 1
      clients.1.pid: -1 → 1
      clients.1.epoch: -1 → 0
      messages.1: "{type: InitPidResponse, client: 1, broker: 1, code: OK, pid: 1, epoch… → none"
      delivered.1: + InitPidResponse 1 OK 1 0
  - action: SendInitPidRequest # 5
    choice: { client: 2 }
    changes:
      clients.2.state: Ready → SentInitPidRequest
      messages.2: "none → {type: InitPidRequest, client: 2, broker: 1}"
  - action: ReceiveInitPidRequest # 6
    choice: { client: 2, broker: 1 }
    changes:
      brokers.1.transition: "none → {state: Empty, pid: 1, epoch: 0, lastEpoch: 0}"
      brokers.1.log: "+ {txn: {state: Empty, pid: 1, epoch: 0, lastEpoch: 0}, response: {type…"
      messages.2: "{type: InitPidRequest, client: 2, broker: 1} → none"
      delivered.2: "[] → [InitPidRequest 1]"
  - action: CommitTxnLogAppend # 7
    choice: { broker: 1 }
    changes:
      brokers.1.txn.lastEpoch: -1 → 0
      brokers.1.transition: "{state: Empty, pid: 1, epoch: 0, lastEpoch: 0} → none"
      brokers.1.hwm: 1 → 2
      messages.2: "none → {type: InitPidResponse, client: 2, broker: 1, code: OK, pid: 1, epoch…"
  - action: ReceiveInitPidResponse # 8
    choice: { client: 2, broker: 1 }
    changes:
      clients.2.state: SentInitPidRequest → HasPid
      clients.2.coordinator: none → 1
      clients.2.pid: -1 → 1
      clients.2.epoch: -1 → 0
      messages.2: "{type: InitPidResponse, client: 2, broker: 1, code: OK, pid: 1, epoch… → none"
      delivered.2: + InitPidResponse 1 OK 1 0
