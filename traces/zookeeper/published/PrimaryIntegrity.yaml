# Violated: A broadcasting leader has delivered every transaction of earlier epochs that its followers have delivered. Wrong here: a leader broadcasts before it has delivered its initial history
# The trace has 19 steps.
# See it happen: quorate replay traces/zookeeper/published/PrimaryIntegrity.yaml

format: quorate-trace/2
property: PrimaryIntegrity
says: "A broadcasting leader has delivered every transaction of earlier epochs that its followers have delivered. Wrong here: a leader broadcasts before it has delivered its initial history"
model: zookeeper/published
baseline: defaults-2026
config:
  servers: 2
  maxTransactions: 1
  leaderDelivers: later
found: { by: random, seed: 1, path: "62:0:0", runs: 403, steps: 3426, shrunkFrom: 22, shortest: true }
where: { leader: 1, follower: 2, zxid: 1000001 }
steps:
  - action: UpdateLeader # 1
    choice: { server: 1 }
    changes:
      servers.1.state: LOOKING → LEADING
      servers.1.zabState: ELECTION → DISCOVERY
      servers.1.learners: "[] → [1]"
      servers.1.cepochRecv: "{} → {1: {connected: true, epoch: 0}}"
      servers.1.ackeRecv.1: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      servers.1.ackldRecv: "{} → {1: {connected: true}}"
      leaderOracle: none → 1
      recorder.pc: "[Init] → [UpdateLeader, 1]"
  - action: FollowLeader # 2
    choice: { server: 2 }
    changes:
      servers.2.state: LOOKING → FOLLOWING
      servers.2.zabState: ELECTION → DISCOVERY
      recorder.pc: "[UpdateLeader, 1] → [FollowLeader, 2]"
  - action: ConnectAndFollowerSendCEPOCH # 3
    choice: { server: 1, other: 2 }
    changes:
      servers.1.learners: "[1] → [1, 2]"
      servers.2.connectInfo: none → 1
      msgs.2>1: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[FollowLeader, 2] → [ConnectAndFollowerSendCEPOCH, 1, 2]"
  - action: LeaderProcessCEPOCH # 4
    choice: { server: 1, other: 2 }
    changes:
      servers.1.acceptedEpoch: 0 → 1
      servers.1.cepochRecv.2: "absent → {connected: true, epoch: 0}"
      msgs.1>2: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.2>1: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.maxEpoch: 0 → 1
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 2] → [LeaderProcessCEPOCH, 1, 2]"
  - action: FollowerProcessNEWEPOCH # 5
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.acceptedEpoch: 0 → 1
      msgs.1>2: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.2>1: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 2] → [FollowerProcessNEWEPOCH, 2, 1]"
  - action: LeaderProcessACKEPOCH # 6
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      servers.1.currentEpoch: 0 → 1
      servers.1.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>2: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.2>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 2, 1] → [LeaderProcessACKEPOCH, 1, 2]"
      epochLeader: "{} → {1: [1]}"
  - action: FollowerProcessNEWLEADER # 7
    choice: { server: 2, other: 1 }
    changes:
      servers.2.currentEpoch: 0 → 1
      msgs.1>2: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.2>1: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 2] → [FollowerProcessNEWLEADER, 2, 1]"
  - action: LeaderProcessACKLD # 8
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: SYNCHRONIZATION → BROADCAST
      servers.1.ackldRecv.2: "absent → {connected: true}"
      msgs.1>2: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      msgs.2>1: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 2, 1] → [LeaderProcessACKLD, 1, 2]"
  - action: LeaderProcessRequest # 9
    choice: { server: 1 }
    changes:
      servers.1.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 0 → 1
      recorder.pc: "[LeaderProcessACKLD, 1, 2] → [LeaderProcessRequest, 1]"
  - action: Timeout # 10
    choice: { server: 1, other: 2 }
    changes:
      servers.1.state: LEADING → LOOKING
      servers.1.zabState: BROADCAST → ELECTION
      servers.1.learners: "[1, 2] → []"
      servers.2.state: FOLLOWING → LOOKING
      servers.2.zabState: SYNCHRONIZATION → ELECTION
      servers.2.connectInfo: 1 → none
      msgs.1>2: "[{mtype: COMMITLD, mzxid: 0}] → []"
      recorder.nTimeout: 0 → 1
      recorder.pc: "[LeaderProcessRequest, 1] → [Timeout, 1, 2]"
  - action: FollowLeader # 11
    choice: { server: 1 }
    changes:
      servers.1.state: LOOKING → LEADING
      servers.1.zabState: ELECTION → DISCOVERY
      servers.1.learners: "[] → [1]"
      servers.1.cepochRecv.1.epoch: 0 → 1
      servers.1.cepochRecv.2: "{connected: true, epoch: 0} → absent"
      servers.1.ackeRecv.1.peerLastEpoch: 0 → 1
      servers.1.ackeRecv.1.peerHistory: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      servers.1.ackeRecv.2: "{connected: true, peerLastEpoch: 0, peerHistory: []} → absent"
      servers.1.ackldRecv.2: "{connected: true} → absent"
      recorder.pc: "[Timeout, 1, 2] → [FollowLeader, 1]"
  - action: FollowLeader # 12
    choice: { server: 2 }
    changes:
      servers.2.state: LOOKING → FOLLOWING
      servers.2.zabState: ELECTION → DISCOVERY
      recorder.pc: "[FollowLeader, 1] → [FollowLeader, 2]"
  - action: ConnectAndFollowerSendCEPOCH # 13
    choice: { server: 1, other: 2 }
    changes:
      servers.1.learners: "[1] → [1, 2]"
      servers.2.connectInfo: none → 1
      msgs.2>1: "[] → [{mtype: CEPOCH, mepoch: 1}]"
      recorder.pc: "[FollowLeader, 2] → [ConnectAndFollowerSendCEPOCH, 1, 2]"
  - action: LeaderProcessCEPOCH # 14
    choice: { server: 1, other: 2 }
    changes:
      servers.1.acceptedEpoch: 1 → 2
      servers.1.cepochRecv.2: "absent → {connected: true, epoch: 1}"
      msgs.1>2: "[] → [{mtype: NEWEPOCH, mepoch: 2}]"
      msgs.2>1: "[{mtype: CEPOCH, mepoch: 1}] → []"
      recorder.maxEpoch: 1 → 2
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 2] → [LeaderProcessCEPOCH, 1, 2]"
  - action: FollowerProcessNEWEPOCH # 15
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.acceptedEpoch: 1 → 2
      msgs.1>2: "[{mtype: NEWEPOCH, mepoch: 2}] → []"
      msgs.2>1: "+ {mtype: ACKEPOCH, mepoch: 1, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 2] → [FollowerProcessNEWEPOCH, 2, 1]"
  - action: LeaderProcessACKEPOCH # 16
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      servers.1.currentEpoch: 1 → 2
      servers.1.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 1, peerHistory: []}"
      msgs.1>2: "+ {mtype: NEWLEADER, mepoch: 2, mhistory: [{zxid: 1000001, value: 0, ac…"
      msgs.2>1: "− {mtype: ACKEPOCH, mepoch: 1, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 2, 1] → [LeaderProcessACKEPOCH, 1, 2]"
      proposalMsgsLog.1: "[] → [{epoch: 2, zxid: 1000001, data: 0}]"
      epochLeader: "{1: [1]} → {1: [1], 2: [1]}"
  - action: FollowerProcessNEWLEADER # 17
    choice: { server: 2, other: 1 }
    changes:
      servers.2.currentEpoch: 1 → 2
      servers.2.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      msgs.1>2: "− {mtype: NEWLEADER, mepoch: 2, mhistory: [{zxid: 1000001, value: 0, ac…"
      msgs.2>1: "[] → [{mtype: ACKLD, mzxid: 1000001}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 2] → [FollowerProcessNEWLEADER, 2, 1]"
  - action: LeaderProcessACKLD # 18
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: SYNCHRONIZATION → BROADCAST
      servers.1.history.0.ackSid: "[1] → [1, 2]"
      servers.1.ackldRecv.2: "absent → {connected: true}"
      msgs.1>2: "[] → [{mtype: COMMITLD, mzxid: 1000001}]"
      msgs.2>1: "[{mtype: ACKLD, mzxid: 1000001}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 2, 1] → [LeaderProcessACKLD, 1, 2]"
  - action: FollowerProcessCOMMITLD # 19
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: SYNCHRONIZATION → BROADCAST
      servers.2.lastCommitted.index: 0 → 1
      servers.2.lastCommitted.zxid: 0 → 1000001
      msgs.1>2: "[{mtype: COMMITLD, mzxid: 1000001}] → []"
      recorder.pc: "[LeaderProcessACKLD, 1, 2] → [FollowerProcessCOMMITLD, 2, 1]"
