# ZAB-2: A late follower receives a transaction first with NEWLEADER and then again with PROPOSE, and treats the second one as an error.
# 1. A leader in the broadcast phase appends a request to its history, and has not proposed it yet.
# 2. A late follower receives the history with this transaction. From now on, it also receives proposals.
# 3. The leader proposes the transaction. The follower already has it, so it is not the next transaction that the follower expects.
# Fixed: The paper does not say that a leader's history can already contain a transaction that the leader has not proposed yet. So a follower must ignore a proposal that it already has.
#
# Violated: ZAB-2: A late follower receives a transaction first with NEWLEADER and then again with PROPOSE, and treats the second one as an error.
# The trace has 17 steps.
# See it happen: quorate replay traces/bugs/ZAB-2.yaml

format: quorate-trace/2
property: ShouldNotBeTriggered
says: "ZAB-2: A late follower receives a transaction first with NEWLEADER and then again with PROPOSE, and treats the second one as an error."
model: zookeeper/published
baseline: defaults-2026
config:
  maxTransactions: 1
  maxTimeouts: 0
  redundantPropose: error
found: { by: exhaustive, states: 1341, depth: 18, shortest: true }
where: { what: proposalInconsistent }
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
  - action: LeaderProcessRequest # 13
    choice: { server: 1 }
    changes:
      servers.1.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 0 → 1
      recorder.pc: "[LeaderProcessACKLD, 1, 2] → [LeaderProcessRequest, 1]"
  - action: LeaderProcessACKEPOCH # 14
    choice: { server: 1, other: 3 }
    changes:
      servers.1.ackeRecv.3: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>3: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ac…"
      msgs.3>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessRequest, 1] → [LeaderProcessACKEPOCH, 1, 3]"
      proposalMsgsLog.1: "[] → [{epoch: 1, zxid: 1000001, data: 0}]"
  - action: FollowerProcessNEWLEADER # 15
    choice: { server: 3, other: 1 }
    changes:
      servers.3.currentEpoch: 0 → 1
      servers.3.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      msgs.1>3: "− {mtype: NEWLEADER, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ac…"
      msgs.3>1: "[] → [{mtype: ACKLD, mzxid: 1000001}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 3] → [FollowerProcessNEWLEADER, 3, 1]"
  - action: LeaderBroadcastPROPOSE # 16
    choice: { server: 1 }
    changes:
      servers.1.sendCounter: 0 → 1
      msgs.{1>2,1>3}: "+ {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      recorder.pc: "[FollowerProcessNEWLEADER, 3, 1] → [LeaderBroadcastPROPOSE, 1]"
  - action: FollowerProcessPROPOSE # 17
    choice: { server: 3, other: 1 }
    changes:
      msgs.1>3: "− {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      recorder.pc: "[LeaderBroadcastPROPOSE, 1] → [FollowerProcessPROPOSE, 3, 1]"
      violatedInvariants.proposalInconsistent: false → true
