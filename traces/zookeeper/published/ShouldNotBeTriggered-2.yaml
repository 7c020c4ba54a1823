# Violated: No server receives a message that does not fit its phase or its history. Wrong here: a PROPOSE for a transaction that came with NEWLEADER is an error
# The trace has 17 steps.
# See it happen: quorate replay traces/zookeeper/published/ShouldNotBeTriggered-2.yaml

format: quorate-trace/2
property: ShouldNotBeTriggered
says: "No server receives a message that does not fit its phase or its history. Wrong here: a PROPOSE for a transaction that came with NEWLEADER is an error"
model: zookeeper/published
baseline: defaults-2026
config:
  maxTransactions: 1
  maxTimeouts: 0
  redundantPropose: error
found: { by: random, seed: 1, path: "46:0:0", runs: 518, steps: 6642, shrunkFrom: 17, shortest: true }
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
    choice: { server: 1, other: 3 }
    changes:
      servers.1.learners: "[1] → [1, 3]"
      servers.3.connectInfo: none → 1
      msgs.3>1: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[FollowLeader, 3] → [ConnectAndFollowerSendCEPOCH, 1, 3]"
  - action: LeaderProcessCEPOCH # 5
    choice: { server: 1, other: 3 }
    changes:
      servers.1.acceptedEpoch: 0 → 1
      servers.1.cepochRecv.3: "absent → {connected: true, epoch: 0}"
      msgs.1>3: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.3>1: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.maxEpoch: 0 → 1
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 3] → [LeaderProcessCEPOCH, 1, 3]"
  - action: ConnectAndFollowerSendCEPOCH # 6
    choice: { server: 1, other: 2 }
    changes:
      servers.1.learners: "[1, 3] → [1, 2, 3]"
      servers.2.connectInfo: none → 1
      msgs.2>1: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 3] → [ConnectAndFollowerSendCEPOCH, 1, 2]"
  - action: LeaderProcessCEPOCH # 7
    choice: { server: 1, other: 2 }
    changes:
      servers.1.cepochRecv.2: "absent → {connected: true, epoch: 0}"
      msgs.1>2: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.2>1: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 2] → [LeaderProcessCEPOCH, 1, 2]"
  - action: FollowerProcessNEWEPOCH # 8
    choice: { server: 3, other: 1 }
    changes:
      servers.3.zabState: DISCOVERY → SYNCHRONIZATION
      servers.3.acceptedEpoch: 0 → 1
      msgs.1>3: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.3>1: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 2] → [FollowerProcessNEWEPOCH, 3, 1]"
  - action: LeaderProcessACKEPOCH # 9
    choice: { server: 1, other: 3 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      servers.1.currentEpoch: 0 → 1
      servers.1.ackeRecv.3: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>3: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.3>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 3, 1] → [LeaderProcessACKEPOCH, 1, 3]"
      epochLeader: "{} → {1: [1]}"
  - action: FollowerProcessNEWEPOCH # 10
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.acceptedEpoch: 0 → 1
      msgs.1>2: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.2>1: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 3] → [FollowerProcessNEWEPOCH, 2, 1]"
  - action: FollowerProcessNEWLEADER # 11
    choice: { server: 3, other: 1 }
    changes:
      servers.3.currentEpoch: 0 → 1
      msgs.1>3: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.3>1: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[FollowerProcessNEWEPOCH, 2, 1] → [FollowerProcessNEWLEADER, 3, 1]"
  - action: LeaderProcessACKLD # 12
    choice: { server: 1, other: 3 }
    changes:
      servers.1.zabState: SYNCHRONIZATION → BROADCAST
      servers.1.ackldRecv.3: "absent → {connected: true}"
      msgs.1>3: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      msgs.3>1: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 3, 1] → [LeaderProcessACKLD, 1, 3]"
  - action: LeaderProcessRequest # 13
    choice: { server: 1 }
    changes:
      servers.1.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 0 → 1
      recorder.pc: "[LeaderProcessACKLD, 1, 3] → [LeaderProcessRequest, 1]"
  - action: LeaderProcessACKEPOCH # 14
    choice: { server: 1, other: 2 }
    changes:
      servers.1.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>2: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ac…"
      msgs.2>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessRequest, 1] → [LeaderProcessACKEPOCH, 1, 2]"
      proposalMsgsLog.1: "[] → [{epoch: 1, zxid: 1000001, data: 0}]"
  - action: FollowerProcessNEWLEADER # 15
    choice: { server: 2, other: 1 }
    changes:
      servers.2.currentEpoch: 0 → 1
      servers.2.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      msgs.1>2: "− {mtype: NEWLEADER, mepoch: 1, mhistory: [{zxid: 1000001, value: 0, ac…"
      msgs.2>1: "[] → [{mtype: ACKLD, mzxid: 1000001}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 2] → [FollowerProcessNEWLEADER, 2, 1]"
  - action: LeaderBroadcastPROPOSE # 16
    choice: { server: 1 }
    changes:
      servers.1.sendCounter: 0 → 1
      msgs.{1>2,1>3}: "+ {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      recorder.pc: "[FollowerProcessNEWLEADER, 2, 1] → [LeaderBroadcastPROPOSE, 1]"
  - action: FollowerProcessPROPOSE # 17
    choice: { server: 2, other: 1 }
    changes:
      msgs.1>2: "− {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      recorder.pc: "[LeaderBroadcastPROPOSE, 1] → [FollowerProcessPROPOSE, 2, 1]"
      violatedInvariants.proposalInconsistent: false → true
