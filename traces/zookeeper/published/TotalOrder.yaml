# Violated: If a server delivers one transaction before another, every server that delivers the second has delivered the first before it. Wrong here: PROPOSE goes only to servers that have acknowledged NEWLEADER, and followers accept proposals after a gap
# The trace has 31 steps.
# See it happen: quorate replay traces/zookeeper/published/TotalOrder.yaml

format: quorate-trace/2
property: TotalOrder
says: "If a server delivers one transaction before another, every server that delivers the second has delivered the first before it. Wrong here: PROPOSE goes only to servers that have acknowledged NEWLEADER, and followers accept proposals after a gap"
model: zookeeper/published
baseline: defaults-2026
config:
  maxTransactions: 3
  maxTimeouts: 0
  proposeTo: newLeaderAcked
  proposeGaps: accepted
found: { by: random, seed: 1, path: "76:0:0", runs: 303, steps: 5700, shrunkFrom: 38, searchedTo: 28 }
where: { server: 2, other: 3, first: 1000001, second: 1000002 }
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
    choice: { server: 1 }
    changes:
      servers.1.state: LOOKING → FOLLOWING
      servers.1.zabState: ELECTION → DISCOVERY
      recorder.pc: "[UpdateLeader, 2] → [FollowLeader, 1]"
  - action: ConnectAndFollowerSendCEPOCH # 3
    choice: { server: 2, other: 1 }
    changes:
      servers.1.connectInfo: none → 2
      servers.2.learners: "[2] → [1, 2]"
      msgs.1>2: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[FollowLeader, 1] → [ConnectAndFollowerSendCEPOCH, 2, 1]"
  - action: FollowLeader # 4
    choice: { server: 3 }
    changes:
      servers.3.state: LOOKING → FOLLOWING
      servers.3.zabState: ELECTION → DISCOVERY
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 2, 1] → [FollowLeader, 3]"
  - action: LeaderProcessCEPOCH # 5
    choice: { server: 2, other: 1 }
    changes:
      servers.2.acceptedEpoch: 0 → 1
      servers.2.cepochRecv.1: "absent → {connected: true, epoch: 0}"
      msgs.1>2: "[{mtype: CEPOCH, mepoch: 0}] → []"
      msgs.2>1: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      recorder.maxEpoch: 0 → 1
      recorder.pc: "[FollowLeader, 3] → [LeaderProcessCEPOCH, 2, 1]"
  - action: FollowerProcessNEWEPOCH # 6
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      servers.1.acceptedEpoch: 0 → 1
      msgs.1>2: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      msgs.2>1: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      recorder.pc: "[LeaderProcessCEPOCH, 2, 1] → [FollowerProcessNEWEPOCH, 1, 2]"
  - action: ConnectAndFollowerSendCEPOCH # 7
    choice: { server: 2, other: 3 }
    changes:
      servers.2.learners: "[1, 2] → [1, 2, 3]"
      servers.3.connectInfo: none → 2
      msgs.3>2: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[FollowerProcessNEWEPOCH, 1, 2] → [ConnectAndFollowerSendCEPOCH, 2, 3]"
  - action: LeaderProcessCEPOCH # 8
    choice: { server: 2, other: 3 }
    changes:
      servers.2.cepochRecv.3: "absent → {connected: true, epoch: 0}"
      msgs.2>3: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.3>2: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 2, 3] → [LeaderProcessCEPOCH, 2, 3]"
  - action: LeaderProcessACKEPOCH # 9
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.currentEpoch: 0 → 1
      servers.2.ackeRecv.1: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>2: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      msgs.2>1: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 2, 3] → [LeaderProcessACKEPOCH, 2, 1]"
      epochLeader: "{} → {1: [2]}"
  - action: FollowerProcessNEWEPOCH # 10
    choice: { server: 3, other: 2 }
    changes:
      servers.3.zabState: DISCOVERY → SYNCHRONIZATION
      servers.3.acceptedEpoch: 0 → 1
      msgs.2>3: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.3>2: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessACKEPOCH, 2, 1] → [FollowerProcessNEWEPOCH, 3, 2]"
  - action: LeaderProcessACKEPOCH # 11
    choice: { server: 2, other: 3 }
    changes:
      servers.2.ackeRecv.3: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.2>3: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.3>2: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 3, 2] → [LeaderProcessACKEPOCH, 2, 3]"
  - action: FollowerProcessNEWLEADER # 12
    choice: { server: 1, other: 2 }
    changes:
      servers.1.currentEpoch: 0 → 1
      msgs.1>2: "[] → [{mtype: ACKLD, mzxid: 0}]"
      msgs.2>1: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      recorder.pc: "[LeaderProcessACKEPOCH, 2, 3] → [FollowerProcessNEWLEADER, 1, 2]"
  - action: FollowerProcessNEWLEADER # 13
    choice: { server: 3, other: 2 }
    changes:
      servers.3.currentEpoch: 0 → 1
      msgs.2>3: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.3>2: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[FollowerProcessNEWLEADER, 1, 2] → [FollowerProcessNEWLEADER, 3, 2]"
  - action: LeaderProcessACKLD # 14
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: SYNCHRONIZATION → BROADCAST
      servers.2.ackldRecv.1: "absent → {connected: true}"
      msgs.1>2: "[{mtype: ACKLD, mzxid: 0}] → []"
      msgs.2>1: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      recorder.pc: "[FollowerProcessNEWLEADER, 3, 2] → [LeaderProcessACKLD, 2, 1]"
  - action: FollowerProcessCOMMITLD # 15
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: SYNCHRONIZATION → BROADCAST
      msgs.2>1: "[{mtype: COMMITLD, mzxid: 0}] → []"
      recorder.pc: "[LeaderProcessACKLD, 2, 1] → [FollowerProcessCOMMITLD, 1, 2]"
  - action: LeaderProcessRequest # 16
    choice: { server: 2 }
    changes:
      servers.2.history: "+ {zxid: 1000001, value: 0, ackSid: [2], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 0 → 1
      recorder.pc: "[FollowerProcessCOMMITLD, 1, 2] → [LeaderProcessRequest, 2]"
  - action: LeaderBroadcastPROPOSE # 17
    choice: { server: 2 }
    changes:
      servers.2.sendCounter: 0 → 1
      msgs.2>1: "+ {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      recorder.pc: "[LeaderProcessRequest, 2] → [LeaderBroadcastPROPOSE, 2]"
      proposalMsgsLog.2: "[] → [{epoch: 1, zxid: 1000001, data: 0}]"
  - action: FollowerProcessPROPOSE # 18
    choice: { server: 1, other: 2 }
    changes:
      servers.1.history: "+ {zxid: 1000001, value: 0, ackSid: [], epoch: 1}"
      msgs.1>2: "[] → [{mtype: ACK, mzxid: 1000001}]"
      msgs.2>1: "− {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      recorder.pc: "[LeaderBroadcastPROPOSE, 2] → [FollowerProcessPROPOSE, 1, 2]"
  - action: LeaderProcessACK # 19
    choice: { server: 2, other: 1 }
    changes:
      servers.2.history.0.ackSid: "[2] → [1, 2]"
      servers.2.lastCommitted.index: 0 → 1
      servers.2.lastCommitted.zxid: 0 → 1000001
      msgs.1>2: "[{mtype: ACK, mzxid: 1000001}] → []"
      msgs.2>1: "[] → [{mtype: COMMIT, mzxid: 1000001}]"
      recorder.pc: "[FollowerProcessPROPOSE, 1, 2] → [LeaderProcessACK, 2, 1]"
  - action: LeaderProcessRequest # 20
    choice: { server: 2 }
    changes:
      servers.2.history: "+ {zxid: 1000002, value: 1, ackSid: [2], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 1 → 2
      recorder.pc: "[LeaderProcessACK, 2, 1] → [LeaderProcessRequest, 2]"
  - action: LeaderProcessACKLD # 21
    choice: { server: 2, other: 3 }
    changes:
      servers.2.ackldRecv.3: "absent → {connected: true}"
      msgs.2>3: "[] → [{mtype: COMMITLD, mzxid: 1000001}]"
      msgs.3>2: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[LeaderProcessRequest, 2] → [LeaderProcessACKLD, 2, 3]"
  - action: LeaderProcessRequest # 22
    choice: { server: 2 }
    changes:
      servers.2.history: "+ {zxid: 1000003, value: 2, ackSid: [2], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 2 → 3
      recorder.pc: "[LeaderProcessACKLD, 2, 3] → [LeaderProcessRequest, 2]"
  - action: FollowerProcessCOMMITLD # 23
    choice: { server: 3, other: 2 }
    changes:
      servers.3.zabState: SYNCHRONIZATION → BROADCAST
      servers.3.lastCommitted.index: 0 → 1
      servers.3.lastCommitted.zxid: 0 → 1000001
      msgs.2>3: "[{mtype: COMMITLD, mzxid: 1000001}] → []"
      recorder.pc: "[LeaderProcessRequest, 2] → [FollowerProcessCOMMITLD, 3, 2]"
      violatedInvariants.proposalInconsistent: false → true
  - action: LeaderBroadcastPROPOSE # 24
    choice: { server: 2 }
    changes:
      servers.2.sendCounter: 1 → 2
      msgs.{2>1,2>3}: "+ {mtype: PROPOSE, mzxid: 1000002, mdata: 1}"
      recorder.pc: "[FollowerProcessCOMMITLD, 3, 2] → [LeaderBroadcastPROPOSE, 2]"
      proposalMsgsLog.2: "+ {epoch: 1, zxid: 1000002, data: 1}"
  - action: LeaderBroadcastPROPOSE # 25
    choice: { server: 2 }
    changes:
      servers.2.sendCounter: 2 → 3
      msgs.{2>1,2>3}: "+ {mtype: PROPOSE, mzxid: 1000003, mdata: 2}"
      proposalMsgsLog.2: "+ {epoch: 1, zxid: 1000003, data: 2}"
  - action: FollowerProcessPROPOSE # 26
    choice: { server: 3, other: 2 }
    changes:
      servers.3.history: "+ {zxid: 1000002, value: 1, ackSid: [], epoch: 1}"
      msgs.2>3: "− {mtype: PROPOSE, mzxid: 1000002, mdata: 1}"
      msgs.3>2: "[] → [{mtype: ACK, mzxid: 1000002}]"
      recorder.pc: "[LeaderBroadcastPROPOSE, 2] → [FollowerProcessPROPOSE, 3, 2]"
  - action: LeaderProcessACK # 27
    choice: { server: 2, other: 3 }
    changes:
      servers.2.history.1.ackSid: "[2] → [2, 3]"
      servers.2.lastCommitted.index: 1 → 2
      servers.2.lastCommitted.zxid: 1000001 → 1000002
      msgs.{2>1,2>3}: "+ {mtype: COMMIT, mzxid: 1000002}"
      msgs.3>2: "[{mtype: ACK, mzxid: 1000002}] → []"
      recorder.pc: "[FollowerProcessPROPOSE, 3, 2] → [LeaderProcessACK, 2, 3]"
  - action: FollowerProcessPROPOSE # 28
    choice: { server: 3, other: 2 }
    changes:
      servers.3.history: "+ {zxid: 1000003, value: 2, ackSid: [], epoch: 1}"
      msgs.2>3: "− {mtype: PROPOSE, mzxid: 1000003, mdata: 2}"
      msgs.3>2: "[] → [{mtype: ACK, mzxid: 1000003}]"
      recorder.pc: "[LeaderProcessACK, 2, 3] → [FollowerProcessPROPOSE, 3, 2]"
  - action: FollowerProcessCOMMIT # 29
    choice: { server: 3, other: 2 }
    changes:
      msgs.2>3: "[{mtype: COMMIT, mzxid: 1000002}] → []"
      recorder.pc: "[FollowerProcessPROPOSE, 3, 2] → [FollowerProcessCOMMIT, 3, 2]"
      violatedInvariants.commitInconsistent: false → true
  - action: LeaderProcessACK # 30
    choice: { server: 2, other: 3 }
    changes:
      servers.2.history.2.ackSid: "[2] → [2, 3]"
      servers.2.lastCommitted.index: 2 → 3
      servers.2.lastCommitted.zxid: 1000002 → 1000003
      msgs.2>1: "+ {mtype: COMMIT, mzxid: 1000003}"
      msgs.2>3: "[] → [{mtype: COMMIT, mzxid: 1000003}]"
      msgs.3>2: "[{mtype: ACK, mzxid: 1000003}] → []"
      recorder.pc: "[FollowerProcessCOMMIT, 3, 2] → [LeaderProcessACK, 2, 3]"
  - action: FollowerProcessCOMMIT # 31
    choice: { server: 3, other: 2 }
    changes:
      servers.3.lastCommitted.index: 1 → 2
      servers.3.lastCommitted.zxid: 1000001 → 1000003
      msgs.2>3: "[{mtype: COMMIT, mzxid: 1000003}] → []"
      recorder.pc: "[LeaderProcessACK, 2, 3] → [FollowerProcessCOMMIT, 3, 2]"
