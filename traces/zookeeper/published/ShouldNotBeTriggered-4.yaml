# Violated: No server receives a message that does not fit its phase or its history. Wrong here: any single server is a quorum
# The trace has 8 steps.
# See it happen: quorate replay traces/zookeeper/published/ShouldNotBeTriggered-4.yaml

format: quorate-trace/2
property: ShouldNotBeTriggered
says: "No server receives a message that does not fit its phase or its history. Wrong here: any single server is a quorum"
model: zookeeper/published
baseline: defaults-2026
config:
  maxTransactions: 1
  maxTimeouts: 0
  quorum: anyServer
found: { by: random, seed: 1, path: "0:0:0", runs: 13, steps: 92, shrunkFrom: 13, shortest: true }
where: { what: stateInconsistent }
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
      servers.1.cepochRecv.2: "absent → {connected: true, epoch: 0}"
      msgs.1>2: "[] → [{mtype: NEWEPOCH, mepoch: 0}]"
      msgs.2>1: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 2] → [LeaderProcessCEPOCH, 1, 2]"
  - action: FollowerProcessNEWEPOCH # 5
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      msgs.1>2: "[{mtype: NEWEPOCH, mepoch: 0}] → []"
      msgs.2>1: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 1, 2] → [FollowerProcessNEWEPOCH, 2, 1]"
  - action: LeaderProcessACKEPOCH # 6
    choice: { server: 1, other: 2 }
    changes:
      servers.1.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>2: "+ {mtype: NEWLEADER, mepoch: 0, mhistory: []}"
      msgs.2>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 2, 1] → [LeaderProcessACKEPOCH, 1, 2]"
  - action: FollowerProcessNEWLEADER # 7
    choice: { server: 2, other: 1 }
    changes:
      msgs.1>2: "− {mtype: NEWLEADER, mepoch: 0, mhistory: []}"
      msgs.2>1: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 2] → [FollowerProcessNEWLEADER, 2, 1]"
  - action: LeaderProcessACKLD # 8
    choice: { server: 1, other: 2 }
    changes:
      servers.1.ackldRecv.2: "absent → {connected: true}"
      msgs.1>2: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      msgs.2>1: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 2, 1] → [LeaderProcessACKLD, 1, 2]"
      violatedInvariants.stateInconsistent: false → true
