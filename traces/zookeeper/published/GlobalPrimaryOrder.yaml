# Violated: A server delivers transactions in the order of their epochs. Wrong here: a follower keeps and delivers transactions that its new leader lacks
# The trace has 27 steps.
# See it happen: quorate replay traces/zookeeper/published/GlobalPrimaryOrder.yaml

format: quorate-trace/2
property: GlobalPrimaryOrder
says: "A server delivers transactions in the order of their epochs. Wrong here: a follower keeps and delivers transactions that its new leader lacks"
model: zookeeper/published
baseline: defaults-2026
config:
  maxTransactions: 3
  maxTimeouts: 3
  tail: delivered
found: { by: random, seed: 1, path: "2254:0:0", runs: 6765, steps: 151587, shrunkFrom: 43, searchedTo: 14 }
where: { server: 2, zxids: [ 2000001, 1000001 ] }
steps:
  - action: UpdateLeader # 1
    choice: { server: 2 }
    changes:
      servers.2.state: LOOKING → LEADING
      servers.2.zabState: ELECTION → DISCOVERY
      servers.2.learners: "[] → [2]"
      servers.2.cepochRecv: "{} → {2: {connected: true, epoch: 0}}"
      servers.2.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      servers.2.ackldRecv: "{} → {2: {connected: true}}"
      leaderOracle: none → 2
      recorder.pc: "[Init] → [UpdateLeader, 2]"
  - action: FollowLeader # 2
    choice: { server: 3 }
    changes:
      servers.3.state: LOOKING → FOLLOWING
      servers.3.zabState: ELECTION → DISCOVERY
      recorder.pc: "[UpdateLeader, 2] → [FollowLeader, 3]"
  - action: ConnectAndFollowerSendCEPOCH # 3
    choice: { server: 2, other: 3 }
    changes:
      servers.2.learners: "[2] → [2, 3]"
      servers.3.connectInfo: none → 2
      msgs.3>2: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[FollowLeader, 3] → [ConnectAndFollowerSendCEPOCH, 2, 3]"
  - action: UpdateLeader # 4
    choice: { server: 1 }
    changes:
      servers.1.state: LOOKING → LEADING
      servers.1.zabState: ELECTION → DISCOVERY
      servers.1.learners: "[] → [1]"
      servers.1.cepochRecv: "{} → {1: {connected: true, epoch: 0}}"
      servers.1.ackeRecv.1: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      servers.1.ackldRecv: "{} → {1: {connected: true}}"
      leaderOracle: 2 → 1
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 2, 3] → [UpdateLeader, 1]"
  - action: LeaderProcessCEPOCH # 5
    choice: { server: 2, other: 3 }
    changes:
      servers.2.acceptedEpoch: 0 → 1
      servers.2.cepochRecv.3: "absent → {connected: true, epoch: 0}"
      msgs.2>3: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.3>2: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.maxEpoch: 0 → 1
      recorder.pc: "[UpdateLeader, 1] → [LeaderProcessCEPOCH, 2, 3]"
  - action: FollowerProcessNEWEPOCH # 6
    choice: { server: 3, other: 2 }
    changes:
      servers.3.zabState: DISCOVERY → SYNCHRONIZATION
      servers.3.acceptedEpoch: 0 → 1
      msgs.2>3: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.3>2: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 2, 3] → [FollowerProcessNEWEPOCH, 3, 2]"
  - action: LeaderProcessACKEPOCH # 7
    choice: { server: 2, other: 3 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.currentEpoch: 0 → 1
      servers.2.ackeRecv.3: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.2>3: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.3>2: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 3, 2] → [LeaderProcessACKEPOCH, 2, 3]"
      epochLeader: "{} → {1: [2]}"
  - action: FollowerProcessNEWLEADER # 8
    choice: { server: 3, other: 2 }
    changes:
      servers.3.currentEpoch: 0 → 1
      msgs.2>3: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.3>2: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 2, 3] → [FollowerProcessNEWLEADER, 3, 2]"
  - action: LeaderProcessACKLD # 9
    choice: { server: 2, other: 3 }
    changes:
      servers.2.zabState: SYNCHRONIZATION → BROADCAST
      servers.2.ackldRecv.3: "absent → {connected: true}"
      msgs.2>3: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      msgs.3>2: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 3, 2] → [LeaderProcessACKLD, 2, 3]"
  - action: LeaderProcessRequest # 10
    choice: { server: 2 }
    changes:
      servers.2.history: "+ {zxid: 1000001, value: 0, ackSid: [2], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 0 → 1
      recorder.pc: "[LeaderProcessACKLD, 2, 3] → [LeaderProcessRequest, 2]"
  - action: Timeout # 11
    choice: { server: 2, other: 3 }
    changes:
      servers.2.state: LEADING → LOOKING
      servers.2.zabState: BROADCAST → ELECTION
      servers.2.learners: "[2, 3] → []"
      servers.3.state: FOLLOWING → LOOKING
      servers.3.zabState: SYNCHRONIZATION → ELECTION
      servers.3.connectInfo: 2 → none
      msgs.2>3: "[{mtype: COMMITLD, mzxid: 0}] → []"
      recorder.nTimeout: 0 → 1
      recorder.pc: "[LeaderProcessRequest, 2] → [Timeout, 2, 3]"
  - action: FollowLeader # 12
    choice: { server: 3 }
    changes:
      servers.3.state: LOOKING → FOLLOWING
      servers.3.zabState: ELECTION → DISCOVERY
      recorder.pc: "[Timeout, 2, 3] → [FollowLeader, 3]"
  - action: FollowLeader # 13
    choice: { server: 2 }
    changes:
      servers.2.state: LOOKING → FOLLOWING
      servers.2.zabState: ELECTION → DISCOVERY
      recorder.pc: "[FollowLeader, 3] → [FollowLeader, 2]"
  - action: ConnectAndFollowerSendCEPOCH # 14
    choice: { server: 1, other: 3 }
    changes:
      servers.1.learners: "[1] → [1, 3]"
      servers.3.connectInfo: none → 1
      msgs.3>1: "[] → [{mtype: CEPOCH, mepoch: 1}]"
      recorder.pc: "[FollowLeader, 2] → [ConnectAndFollowerSendCEPOCH, 1, 3]"
  - action: ConnectAndFollowerSendCEPOCH # 15
    choice: { server: 1, other: 2 }
    changes:
      servers.1.learners: "[1, 3] → [1, 2, 3]"
      servers.2.connectInfo: none → 1
      msgs.2>1: "[] → [{mtype: CEPOCH, mepoch: 1}]"
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 3] → [ConnectAndFollowerSendCEPOCH, 1, 2]"
  - action: LeaderProcessCEPOCH # 16
    choice: { server: 1, other: 3 }
    changes:
      servers.1.acceptedEpoch: 0 → 2
      servers.1.cepochRecv.3: "absent → {connected: true, epoch: 1}"
      msgs.1>3: "[] → [{mtype: NEWEPOCH, mepoch: 2}]"
      msgs.3>1: "[{mtype: CEPOCH, mepoch: 1}] → []"
      recorder.maxEpoch: 1 → 2
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 2] → [LeaderProcessCEPOCH, 1, 3]"
  - action: LeaderProcessCEPOCH # 17
    choice: { server: 1, other: 2 }
    changes:
      servers.1.cepochRecv.2: "absent → {connected: true, epoch: 1}"
      msgs.1>2: "[] → [{mtype: NEWEPOCH, mepoch: 2}]"
      msgs.2>1: "[{mtype: CEPOCH, mepoch: 1}] → []"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 3] → [LeaderProcessCEPOCH, 1, 2]"
  - action: FollowerProcessNEWEPOCH # 18
    choice: { server: 3, other: 1 }
    changes:
      servers.3.zabState: DISCOVERY → SYNCHRONIZATION
      servers.3.acceptedEpoch: 1 → 2
      msgs.1>3: "[{mtype: NEWEPOCH, mepoch: 2}] → []"
      msgs.3>1: "+ {mtype: ACKEPOCH, mepoch: 1, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 2] → [FollowerProcessNEWEPOCH, 3, 1]"
  - action: FollowerProcessNEWEPOCH # 19
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.acceptedEpoch: 1 → 2
      msgs.1>2: "[{mtype: NEWEPOCH, mepoch: 2}] → []"
      msgs.2>1: "+ {mtype: ACKEPOCH, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ack…"
      recorder.pc: "[FollowerProcessNEWEPOCH, 3, 1] → [FollowerProcessNEWEPOCH, 2, 1]"
  - action: LeaderProcessACKEPOCH # 20
    choice: { server: 1, other: 3 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      servers.1.currentEpoch: 0 → 2
      servers.1.ackeRecv.3: "absent → {connected: true, peerLastEpoch: 1, peerHistory: []}"
      msgs.1>3: "+ {mtype: NEWLEADER, mepoch: 2, mhistory: []}"
      msgs.3>1: "− {mtype: ACKEPOCH, mepoch: 1, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 2, 1] → [LeaderProcessACKEPOCH, 1, 3]"
      epochLeader: "{1: [2]} → {1: [2], 2: [1]}"
  - action: FollowerProcessNEWLEADER # 21
    choice: { server: 3, other: 1 }
    changes:
      servers.3.currentEpoch: 1 → 2
      msgs.1>3: "− {mtype: NEWLEADER, mepoch: 2, mhistory: []}"
      msgs.3>1: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 3] → [FollowerProcessNEWLEADER, 3, 1]"
  - action: LeaderProcessACKLD # 22
    choice: { server: 1, other: 3 }
    changes:
      servers.1.zabState: SYNCHRONIZATION → BROADCAST
      servers.1.ackldRecv.3: "absent → {connected: true}"
      msgs.1>3: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      msgs.3>1: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 3, 1] → [LeaderProcessACKLD, 1, 3]"
  - action: LeaderProcessRequest # 23
    choice: { server: 1 }
    changes:
      servers.1.history: "+ {zxid: 2000001, value: 1, ackSid: [1], epoch: 2}"
      recorder.nClientRequest: 1 → 2
      recorder.pc: "[LeaderProcessACKLD, 1, 3] → [LeaderProcessRequest, 1]"
  - action: LeaderProcessACKEPOCH # 24
    choice: { server: 1, other: 2 }
    changes:
      servers.1.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 1, peerHistory: [{zxid: 1000001, val…"
      msgs.1>2: "+ {mtype: NEWLEADER, mepoch: 2, mhistory: [{zxid: 2000001, value: 1, ac…"
      msgs.2>1: "− {mtype: ACKEPOCH, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ack…"
      recorder.pc: "[LeaderProcessRequest, 1] → [LeaderProcessACKEPOCH, 1, 2]"
      proposalMsgsLog.1: "[] → [{epoch: 2, zxid: 2000001, data: 1}]"
  - action: FollowerProcessNEWLEADER # 25
    choice: { server: 2, other: 1 }
    changes:
      servers.2.currentEpoch: 1 → 2
      servers.2.history: "[{zxid: 1000001, value: 0, ackSid: [2], epoch: 1}] → [{zxid: 2000001, value: 1, ackSid: [1], epoch: 2}, {zxid: 1000001, va…"
      msgs.1>2: "− {mtype: NEWLEADER, mepoch: 2, mhistory: [{zxid: 2000001, value: 1, ac…"
      msgs.2>1: "[] → [{mtype: ACKLD, mzxid: 2000001}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 2] → [FollowerProcessNEWLEADER, 2, 1]"
  - action: LeaderProcessACKLD # 26
    choice: { server: 1, other: 2 }
    changes:
      servers.1.history.0.ackSid: "[1] → [1, 2]"
      servers.1.ackldRecv.2: "absent → {connected: true}"
      msgs.1>2: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      msgs.2>1: "[{mtype: ACKLD, mzxid: 2000001}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 2, 1] → [LeaderProcessACKLD, 1, 2]"
  - action: FollowerProcessCOMMITLD # 27
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: SYNCHRONIZATION → BROADCAST
      servers.2.lastCommitted.index: 0 → 2
      servers.2.lastCommitted.zxid: 0 → 1000001
      msgs.1>2: "[{mtype: COMMITLD, mzxid: 0}] → []"
      recorder.pc: "[LeaderProcessACKLD, 1, 2] → [FollowerProcessCOMMITLD, 2, 1]"
