# Violated: Two servers have the same transactions up to the last one that both have committed. Wrong here: a leader starts with its own history
# The trace has 21 steps.
# See it happen: quorate replay traces/zookeeper/published/PrefixConsistency.yaml

format: quorate-trace/2
property: PrefixConsistency
says: "Two servers have the same transactions up to the last one that both have committed. Wrong here: a leader starts with its own history"
model: zookeeper/published
baseline: defaults-2026
config:
  maxTransactions: 1
  initialHistory: own
found: { by: random, seed: 1, path: "324:0:0", runs: 975, steps: 13971, shrunkFrom: 23, shortest: true }
where: { servers: [ 1, 1 ], index: 1, has: [ null, null ] }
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
  - action: UpdateLeader # 4
    choice: { server: 3 }
    changes:
      servers.3.state: LOOKING → LEADING
      servers.3.zabState: ELECTION → DISCOVERY
      servers.3.learners: "[] → [3]"
      servers.3.cepochRecv: "{} → {3: {connected: true, epoch: 0}}"
      servers.3.ackeRecv.3: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      servers.3.ackldRecv: "{} → {3: {connected: true}}"
      leaderOracle: 1 → 3
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 2] → [UpdateLeader, 3]"
  - action: LeaderProcessCEPOCH # 5
    choice: { server: 1, other: 2 }
    changes:
      servers.1.acceptedEpoch: 0 → 1
      servers.1.cepochRecv.2: "absent → {connected: true, epoch: 0}"
      msgs.1>2: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.2>1: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.maxEpoch: 0 → 1
      recorder.pc: "[UpdateLeader, 3] → [LeaderProcessCEPOCH, 1, 2]"
  - action: FollowerProcessNEWEPOCH # 6
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.acceptedEpoch: 0 → 1
      msgs.1>2: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.2>1: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 2] → [FollowerProcessNEWEPOCH, 2, 1]"
  - action: LeaderProcessACKEPOCH # 7
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      servers.1.currentEpoch: 0 → 1
      servers.1.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>2: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.2>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 2, 1] → [LeaderProcessACKEPOCH, 1, 2]"
      epochLeader: "{} → {1: [1]}"
  - action: FollowerProcessNEWLEADER # 8
    choice: { server: 2, other: 1 }
    changes:
      servers.2.currentEpoch: 0 → 1
      msgs.1>2: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.2>1: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 2] → [FollowerProcessNEWLEADER, 2, 1]"
  - action: LeaderProcessACKLD # 9
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: SYNCHRONIZATION → BROADCAST
      servers.1.ackldRecv.2: "absent → {connected: true}"
      msgs.1>2: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      msgs.2>1: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 2, 1] → [LeaderProcessACKLD, 1, 2]"
  - action: FollowerProcessCOMMITLD # 10
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: SYNCHRONIZATION → BROADCAST
      msgs.1>2: "[{mtype: COMMITLD, mzxid: 0}] → []"
      recorder.pc: "[LeaderProcessACKLD, 1, 2] → [FollowerProcessCOMMITLD, 2, 1]"
  - action: LeaderProcessRequest # 11
    choice: { server: 1 }
    changes:
      servers.1.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 0 → 1
      recorder.pc: "[FollowerProcessCOMMITLD, 2, 1] → [LeaderProcessRequest, 1]"
  - action: LeaderBroadcastPROPOSE # 12
    choice: { server: 1 }
    changes:
      servers.1.sendCounter: 0 → 1
      msgs.1>2: "+ {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      recorder.pc: "[LeaderProcessRequest, 1] → [LeaderBroadcastPROPOSE, 1]"
      proposalMsgsLog.1: "[] → [{epoch: 1, zxid: 1000001, data: 0}]"
  - action: FollowerProcessPROPOSE # 13
    choice: { server: 2, other: 1 }
    changes:
      servers.2.history: "+ {zxid: 1000001, value: 0, ackSid: [], epoch: 1}"
      msgs.1>2: "− {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      msgs.2>1: "[] → [{mtype: ACK, mzxid: 1000001}]"
      recorder.pc: "[LeaderBroadcastPROPOSE, 1] → [FollowerProcessPROPOSE, 2, 1]"
  - action: LeaderProcessACK # 14
    choice: { server: 1, other: 2 }
    changes:
      servers.1.history.0.ackSid: "[1] → [1, 2]"
      servers.1.lastCommitted.index: 0 → 1
      servers.1.lastCommitted.zxid: 0 → 1000001
      msgs.1>2: "[] → [{mtype: COMMIT, mzxid: 1000001}]"
      msgs.2>1: "[{mtype: ACK, mzxid: 1000001}] → []"
      recorder.pc: "[FollowerProcessPROPOSE, 2, 1] → [LeaderProcessACK, 1, 2]"
  - action: Timeout # 15
    choice: { server: 1, other: 2 }
    changes:
      servers.1.state: LEADING → LOOKING
      servers.{1,2}.zabState: BROADCAST → ELECTION
      servers.1.learners: "[1, 2] → []"
      servers.2.state: FOLLOWING → LOOKING
      servers.2.connectInfo: 1 → none
      msgs.1>2: "[{mtype: COMMIT, mzxid: 1000001}] → []"
      recorder.nTimeout: 0 → 1
      recorder.pc: "[LeaderProcessACK, 1, 2] → [Timeout, 1, 2]"
  - action: FollowLeader # 16
    choice: { server: 1 }
    changes:
      servers.1.state: LOOKING → FOLLOWING
      servers.1.zabState: ELECTION → DISCOVERY
      recorder.pc: "[Timeout, 1, 2] → [FollowLeader, 1]"
  - action: ConnectAndFollowerSendCEPOCH # 17
    choice: { server: 3, other: 1 }
    changes:
      servers.1.connectInfo: none → 3
      servers.3.learners: "[3] → [1, 3]"
      msgs.1>3: "[] → [{mtype: CEPOCH, mepoch: 1}]"
      recorder.pc: "[FollowLeader, 1] → [ConnectAndFollowerSendCEPOCH, 3, 1]"
  - action: LeaderProcessCEPOCH # 18
    choice: { server: 3, other: 1 }
    changes:
      servers.3.acceptedEpoch: 0 → 2
      servers.3.cepochRecv.1: "absent → {connected: true, epoch: 1}"
      msgs.1>3: "[{mtype: CEPOCH, mepoch: 1}] → []"
      msgs.3>1: "[] → [{mtype: NEWEPOCH, mepoch: 2}]"
      recorder.maxEpoch: 1 → 2
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 3, 1] → [LeaderProcessCEPOCH, 3, 1]"
  - action: FollowerProcessNEWEPOCH # 19
    choice: { server: 1, other: 3 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      servers.1.acceptedEpoch: 1 → 2
      msgs.1>3: "+ {mtype: ACKEPOCH, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ack…"
      msgs.3>1: "[{mtype: NEWEPOCH, mepoch: 2}] → []"
      recorder.pc: "[LeaderProcessCEPOCH, 3, 1] → [FollowerProcessNEWEPOCH, 1, 3]"
  - action: LeaderProcessACKEPOCH # 20
    choice: { server: 3, other: 1 }
    changes:
      servers.3.zabState: DISCOVERY → SYNCHRONIZATION
      servers.3.currentEpoch: 0 → 2
      servers.3.ackeRecv.1: "absent → {connected: true, peerLastEpoch: 1, peerHistory: [{zxid: 1000001, val…"
      msgs.1>3: "− {mtype: ACKEPOCH, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ack…"
      msgs.3>1: "+ {mtype: NEWLEADER, mepoch: 2, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 1, 3] → [LeaderProcessACKEPOCH, 3, 1]"
      epochLeader: "{1: [1]} → {1: [1], 2: [3]}"
  - action: FollowerProcessNEWLEADER # 21
    choice: { server: 1, other: 3 }
    changes:
      servers.1.currentEpoch: 1 → 2
      servers.1.history: "− {zxid: 1000001, value: 0, ackSid: [1, 2], epoch: 1}"
      msgs.1>3: "[] → [{mtype: ACKLD, mzxid: 0}]"
      msgs.3>1: "− {mtype: NEWLEADER, mepoch: 2, mhistory: []}"
      recorder.pc: "[LeaderProcessACKEPOCH, 3, 1] → [FollowerProcessNEWLEADER, 1, 3]"
