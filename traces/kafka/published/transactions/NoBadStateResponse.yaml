# Violated: No InitProducerId request fails because the coordinator attempts an invalid transition. Wrong here: a new coordinator serves a new producer before it has completed a prepared abort
# The trace has 14 steps.
# See it happen: quorate replay traces/kafka/published/transactions/NoBadStateResponse.yaml

format: quorate-trace/2
property: NoBadStateResponse
says: "No InitProducerId request fails because the coordinator attempts an invalid transition. Wrong here: a new coordinator serves a new producer before it has completed a prepared abort"
model: kafka/published/transactions
baseline: defaults-2026
config:
  preparedAbort: ignored
found: { by: random, seed: 1, path: "2105:0:0", runs: 6318, steps: 143994, shrunkFrom: 14, shortest: true }
where: { client: 2 }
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
      brokers.{1,2}.hwm: 0 → 1
      brokers.2.log: "+ {txn: {state: Empty, pid: 1, epoch: 0, lastEpoch: -1}, response: {typ…"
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
  - action: SendAddPartitionsToTxnRequest # 5
    choice: { client: 1 }
    changes:
      clients.1.state: HasPid → BegunTxn
      clients.1.partition: none → pending
      messages.1: "none → {type: AddPartitionsToTxnRequest, client: 1, broker: 1, pid: 1, epoch…"
  - action: ReceiveAddPartitionsToTxnRequest # 6
    choice: { client: 1, broker: 1 }
    changes:
      brokers.1.transition: "none → {state: Ongoing, pid: 1, epoch: 0, lastEpoch: -1}"
      brokers.1.log: "+ {txn: {state: Ongoing, pid: 1, epoch: 0, lastEpoch: -1}, response: {t…"
      messages.1: "{type: AddPartitionsToTxnRequest, client: 1, broker: 1, pid: 1, epoch… → none"
      delivered.1: "[InitPidRequest 1, InitPidResponse 1 OK 1 0] → [AddPartitionsToTxnRequest 1 1 0, InitPidRequest 1, InitPidResponse 1…"
  - action: CommitTxnLogAppend # 7
    choice: { broker: 1 }
    changes:
      brokers.1.txn.state: Empty → Ongoing
      brokers.1.transition: "{state: Ongoing, pid: 1, epoch: 0, lastEpoch: -1} → none"
      brokers.{1,2}.hwm: 1 → 2
      brokers.2.log: "+ {txn: {state: Ongoing, pid: 1, epoch: 0, lastEpoch: -1}, response: {t…"
      messages.1: "none → {type: AddPartitionsToTxnResponse, client: 1, broker: 1, code: OK}"
  - action: SendInitPidRequest # 8
    choice: { client: 2 }
    changes:
      clients.2.state: Ready → SentInitPidRequest
      messages.2: "none → {type: InitPidRequest, client: 2, broker: 1}"
  - action: ReceiveInitPidRequest # 9
    choice: { client: 2, broker: 1 }
    changes:
      brokers.1.transition: "none → {state: PrepareAbort, pid: 1, epoch: 1, lastEpoch: -1}"
      brokers.1.log: "+ {txn: {state: PrepareAbort, pid: 1, epoch: 1, lastEpoch: -1}, respons…"
      messages.2: "{type: InitPidRequest, client: 2, broker: 1} → none"
      delivered.2: "[] → [InitPidRequest 1]"
  - action: CommitTxnLogAppend # 10
    choice: { broker: 1 }
    changes:
      brokers.1.txn.state: Ongoing → PrepareAbort
      brokers.1.txn.epoch: 0 → 1
      brokers.1.transition.state: PrepareAbort → CompleteAbort
      brokers.1.log: "+ {txn: {state: CompleteAbort, pid: 1, epoch: 1, lastEpoch: -1}, respon…"
      brokers.{1,2}.hwm: 2 → 3
      brokers.2.log: "+ {txn: {state: PrepareAbort, pid: 1, epoch: 1, lastEpoch: -1}, respons…"
      messages.2: "none → {type: InitPidResponse, client: 2, broker: 1, code: ConcurrentTransac…"
  - action: ElectLeader # 11
    choice: { broker: 2 }
    changes:
      brokers.2.leader: 1 → 2
      brokers.2.epoch: 1 → 2
      brokers.2.txn: "none → {state: PrepareAbort, pid: 1, epoch: 1, lastEpoch: -1}"
      leader: 1 → 2
      epoch: 1 → 2
      electionCtr: 0 → 1
  - action: ReceiveInitPidResponse # 12
    choice: { client: 2, broker: 1 }
    changes:
      clients.2.state: SentInitPidRequest → Ready
      clients.2.lastError: none → ConcurrentTransactions
      messages.2: "{type: InitPidResponse, client: 2, broker: 1, code: ConcurrentTransac… → none"
      delivered.2: + InitPidResponse 1 ConcurrentTransactions
  - action: SendInitPidRequest # 13
    choice: { client: 2 }
    changes:
      clients.2.state: Ready → SentInitPidRequest
      messages.2: "none → {type: InitPidRequest, client: 2, broker: 2}"
  - action: ReceiveInitPidRequest # 14
    choice: { client: 2, broker: 2 }
    changes:
      messages.2.type: InitPidRequest → InitPidResponse
      messages.2.code: absent → InvalidTransition
      delivered.2: "[InitPidRequest 1, InitPidResponse 1 ConcurrentTransactions] → [InitPidRequest 1, InitPidRequest 2, InitPidResponse 1 ConcurrentTran…"
