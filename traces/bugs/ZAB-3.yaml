# ZAB-3: If COMMIT-LD carries the zxid that a late follower has acknowledged, the follower delivers more or fewer transactions than its leader has committed.
# 1. A leader and one follower are in the broadcast phase. The leader proposes a transaction. Before it is committed, another follower joins late and receives the history with this transaction.
# 2. The late follower acknowledges that history. COMMIT-LD carries the zxid that it has acknowledged, so the follower delivers the transaction. But it is not known whether a quorum has it.
# 3. Now the leader commits the transaction, and informs both followers. The late follower has already delivered it, and expects the next one. The authors show the opposite case, in which the follower lacks a commit.
# Fixed: The paper does not say which zxid COMMIT-LD carries. It must be the last zxid that the leader has committed.
#
# Violated: ZAB-3: If COMMIT-LD carries the zxid that a late follower has acknowledged, the follower delivers more or fewer transactions than its leader has committed.
# The trace has 25 steps.
# See it happen: quorate replay traces/bugs/ZAB-3.yaml

format: quorate-trace/2
property: ShouldNotBeTriggered
says: "ZAB-3: If COMMIT-LD carries the zxid that a late follower has acknowledged, the follower delivers more or fewer transactions than its leader has committed."
model: zookeeper/published
baseline: defaults-2026
config:
  maxTimeouts: 0
  commitLdZxid: acknowledged
found: { by: exhaustive, states: 14810, depth: 26, shortest: true }
where: { what: commitInconsistent }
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
  - action: FollowLeader # 3
    choice: { server: 3 }
    changes:
      servers.3.state: LOOKING → FOLLOWING
      servers.3.zabState: ELECTION → DISCOVERY
      recorder.pc: "[FollowLeader, 2] → [FollowLeader, 3]"
  - action: ConnectAndFollowerSendCEPOCH # 4
    choice: { server: 1, other: 2 }
    changes:
      servers.1.learners: "[1] → [1, 2]"
      servers.2.connectInfo: none → 1
      msgs.2>1: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[FollowLeader, 3] → [ConnectAndFollowerSendCEPOCH, 1, 2]"
  - action: ConnectAndFollowerSendCEPOCH # 5
    choice: { server: 1, other: 3 }
    changes:
      servers.1.learners: "[1, 2] → [1, 2, 3]"
      servers.3.connectInfo: none → 1
      msgs.3>1: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 2] → [ConnectAndFollowerSendCEPOCH, 1, 3]"
  - action: LeaderProcessCEPOCH # 6
    choice: { server: 1, other: 2 }
    changes:
      servers.1.acceptedEpoch: 0 → 1
      servers.1.cepochRecv.2: "absent → {connected: true, epoch: 0}"
      msgs.1>2: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.2>1: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.maxEpoch: 0 → 1
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 3] → [LeaderProcessCEPOCH, 1, 2]"
  - action: LeaderProcessCEPOCH # 7
    choice: { server: 1, other: 3 }
    changes:
      servers.1.cepochRecv.3: "absent → {connected: true, epoch: 0}"
      msgs.1>3: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.3>1: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 2] → [LeaderProcessCEPOCH, 1, 3]"
  - action: FollowerProcessNEWEPOCH # 8
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.acceptedEpoch: 0 → 1
      msgs.1>2: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.2>1: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 3] → [FollowerProcessNEWEPOCH, 2, 1]"
  - action: FollowerProcessNEWEPOCH # 9
    choice: { server: 3, other: 1 }
    changes:
      servers.3.zabState: DISCOVERY → SYNCHRONIZATION
      servers.3.acceptedEpoch: 0 → 1
      msgs.1>3: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.3>1: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 2, 1] → [FollowerProcessNEWEPOCH, 3, 1]"
  - action: LeaderProcessACKEPOCH # 10
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      servers.1.currentEpoch: 0 → 1
      servers.1.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>2: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.2>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 3, 1] → [LeaderProcessACKEPOCH, 1, 2]"
      epochLeader: "{} → {1: [1]}"
  - action: FollowerProcessNEWLEADER # 11
    choice: { server: 2, other: 1 }
    changes:
      servers.2.currentEpoch: 0 → 1
      msgs.1>2: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.2>1: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 2] → [FollowerProcessNEWLEADER, 2, 1]"
  - action: LeaderProcessACKLD # 12
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: SYNCHRONIZATION → BROADCAST
      servers.1.ackldRecv.2: "absent → {connected: true}"
      msgs.1>2: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      msgs.2>1: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 2, 1] → [LeaderProcessACKLD, 1, 2]"
  - action: FollowerProcessCOMMITLD # 13
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: SYNCHRONIZATION → BROADCAST
      msgs.1>2: "[{mtype: COMMITLD, mzxid: 0}] → []"
      recorder.pc: "[LeaderProcessACKLD, 1, 2] → [FollowerProcessCOMMITLD, 2, 1]"
  - action: LeaderProcessRequest # 14
    choice: { server: 1 }
    changes:
      servers.1.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 0 → 1
      recorder.pc: "[FollowerProcessCOMMITLD, 2, 1] → [LeaderProcessRequest, 1]"
  - action: LeaderBroadcastPROPOSE # 15
    choice: { server: 1 }
    changes:
      servers.1.sendCounter: 0 → 1
      msgs.1>2: "+ {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      recorder.pc: "[LeaderProcessRequest, 1] → [LeaderBroadcastPROPOSE, 1]"
      proposalMsgsLog.1: "[] → [{epoch: 1, zxid: 1000001, data: 0}]"
  - action: LeaderProcessACKEPOCH # 16
    choice: { server: 1, other: 3 }
    changes:
      servers.1.ackeRecv.3: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>3: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ac…"
      msgs.3>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderBroadcastPROPOSE, 1] → [LeaderProcessACKEPOCH, 1, 3]"
  - action: FollowerProcessNEWLEADER # 17
    choice: { server: 3, other: 1 }
    changes:
      servers.3.currentEpoch: 0 → 1
      servers.3.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      msgs.1>3: "− {mtype: NEWLEADER, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ac…"
      msgs.3>1: "[] → [{mtype: ACKLD, mzxid: 1000001}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 3] → [FollowerProcessNEWLEADER, 3, 1]"
  - action: LeaderProcessACKLD # 18
    choice: { server: 1, other: 3 }
    changes:
      servers.1.history.0.ackSid: "[1] → [1, 3]"
      servers.1.ackldRecv.3: "absent → {connected: true}"
      msgs.1>3: "[] → [{mtype: COMMITLD, mzxid: 1000001}]"
      msgs.3>1: "[{mtype: ACKLD, mzxid: 1000001}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 3, 1] → [LeaderProcessACKLD, 1, 3]"
  - action: FollowerProcessCOMMITLD # 19
    choice: { server: 3, other: 1 }
    changes:
      servers.3.zabState: SYNCHRONIZATION → BROADCAST
      servers.3.lastCommitted.index: 0 → 1
      servers.3.lastCommitted.zxid: 0 → 1000001
      msgs.1>3: "[{mtype: COMMITLD, mzxid: 1000001}] → []"
      recorder.pc: "[LeaderProcessACKLD, 1, 3] → [FollowerProcessCOMMITLD, 3, 1]"
  - action: LeaderProcessRequest # 20
    choice: { server: 1 }
    changes:
      servers.1.history: "+ {zxid: 1000002, value: 1, ackSid: [1], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 1 → 2
      recorder.pc: "[FollowerProcessCOMMITLD, 3, 1] → [LeaderProcessRequest, 1]"
  - action: LeaderBroadcastPROPOSE # 21
    choice: { server: 1 }
    changes:
      servers.1.sendCounter: 1 → 2
      msgs.{1>2,1>3}: "+ {mtype: PROPOSE, mzxid: 1000002, mdata: 1}"
      recorder.pc: "[LeaderProcessRequest, 1] → [LeaderBroadcastPROPOSE, 1]"
      proposalMsgsLog.1: "+ {epoch: 1, zxid: 1000002, data: 1}"
  - action: FollowerProcessPROPOSE # 22
    choice: { server: 2, other: 1 }
    changes:
      servers.2.history: "+ {zxid: 1000001, value: 0, ackSid: [], epoch: 1}"
      msgs.1>2: "− {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      msgs.2>1: "[] → [{mtype: ACK, mzxid: 1000001}]"
      recorder.pc: "[LeaderBroadcastPROPOSE, 1] → [FollowerProcessPROPOSE, 2, 1]"
  - action: FollowerProcessPROPOSE # 23
    choice: { server: 3, other: 1 }
    changes:
      servers.3.history: "+ {zxid: 1000002, value: 1, ackSid: [], epoch: 1}"
      msgs.1>3: "− {mtype: PROPOSE, mzxid: 1000002, mdata: 1}"
      msgs.3>1: "[] → [{mtype: ACK, mzxid: 1000002}]"
      recorder.pc: "[FollowerProcessPROPOSE, 2, 1] → [FollowerProcessPROPOSE, 3, 1]"
  - action: LeaderProcessACK # 24
    choice: { server: 1, other: 2 }
    changes:
      servers.1.history.0.ackSid: "[1, 3] → [1, 2, 3]"
      servers.1.lastCommitted.index: 0 → 1
      servers.1.lastCommitted.zxid: 0 → 1000001
      msgs.1>2: "+ {mtype: COMMIT, mzxid: 1000001}"
      msgs.1>3: "[] → [{mtype: COMMIT, mzxid: 1000001}]"
      msgs.2>1: "[{mtype: ACK, mzxid: 1000001}] → []"
      recorder.pc: "[FollowerProcessPROPOSE, 3, 1] → [LeaderProcessACK, 1, 2]"
  - action: FollowerProcessCOMMIT # 25
    choice: { server: 3, other: 1 }
    changes:
      msgs.1>3: "[{mtype: COMMIT, mzxid: 1000001}] → []"
      recorder.pc: "[LeaderProcessACK, 1, 2] → [FollowerProcessCOMMIT, 3, 1]"
      violatedInvariants.commitInconsistent: false → true
