# Violated: Two established leaders are never in the same epoch. Wrong here: two of four servers are a quorum
# The trace has 12 steps.
# See it happen: quorate replay traces/zookeeper/published/Leadership1.yaml

format: quorate-trace/2
property: Leadership1
says: "Two established leaders are never in the same epoch. Wrong here: two of four servers are a quorum"
model: zookeeper/published
baseline: defaults-2026
config:
  servers: 4
  maxTransactions: 0
  maxTimeouts: 0
  quorum: half
found: { by: random, seed: 1, path: "16:0:0", runs: 162, steps: 2361, shrunkFrom: 12, shortest: true }
where: { epoch: 1, leaders: [ 1, 2 ] }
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
    choice: { server: 3 }
    changes:
      servers.3.state: LOOKING → FOLLOWING
      servers.3.zabState: ELECTION → DISCOVERY
      recorder.pc: "[UpdateLeader, 1] → [FollowLeader, 3]"
  - action: ConnectAndFollowerSendCEPOCH # 3
    choice: { server: 1, other: 3 }
    changes:
      servers.1.learners: "[1] → [1, 3]"
      servers.3.connectInfo: none → 1
      msgs.3>1: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[FollowLeader, 3] → [ConnectAndFollowerSendCEPOCH, 1, 3]"
  - action: UpdateLeader # 4
    choice: { server: 2 }
    changes:
      servers.2.state: LOOKING → LEADING
      servers.2.zabState: ELECTION → DISCOVERY
      servers.2.learners: "[] → [2]"
      servers.2.cepochRecv: "{} → {2: {connected: true, epoch: 0}}"
      servers.2.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      servers.2.ackldRecv: "{} → {2: {connected: true}}"
      leaderOracle: 1 → 2
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 1, 3] → [UpdateLeader, 2]"
  - action: LeaderProcessCEPOCH # 5
    choice: { server: 1, other: 3 }
    changes:
      servers.1.acceptedEpoch: 0 → 1
      servers.1.cepochRecv.3: "absent → {connected: true, epoch: 0}"
      msgs.1>3: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.3>1: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.maxEpoch: 0 → 1
      recorder.pc: "[UpdateLeader, 2] → [LeaderProcessCEPOCH, 1, 3]"
  - action: FollowLeader # 6
    choice: { server: 4 }
    changes:
      servers.4.state: LOOKING → FOLLOWING
      servers.4.zabState: ELECTION → DISCOVERY
      recorder.pc: "[LeaderProcessCEPOCH, 1, 3] → [FollowLeader, 4]"
  - action: ConnectAndFollowerSendCEPOCH # 7
    choice: { server: 2, other: 4 }
    changes:
      servers.2.learners: "[2] → [2, 4]"
      servers.4.connectInfo: none → 2
      msgs.4>2: "[] → [{mtype: CEPOCH, mepoch: 0}]"
      recorder.pc: "[FollowLeader, 4] → [ConnectAndFollowerSendCEPOCH, 2, 4]"
  - action: LeaderProcessCEPOCH # 8
    choice: { server: 2, other: 4 }
    changes:
      servers.2.acceptedEpoch: 0 → 1
      servers.2.cepochRecv.4: "absent → {connected: true, epoch: 0}"
      msgs.2>4: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      msgs.4>2: "[{mtype: CEPOCH, mepoch: 0}] → []"
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 2, 4] → [LeaderProcessCEPOCH, 2, 4]"
  - action: FollowerProcessNEWEPOCH # 9
    choice: { server: 3, other: 1 }
    changes:
      servers.3.zabState: DISCOVERY → SYNCHRONIZATION
      servers.3.acceptedEpoch: 0 → 1
      msgs.1>3: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.3>1: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessCEPOCH, 2, 4] → [FollowerProcessNEWEPOCH, 3, 1]"
  - action: FollowerProcessNEWEPOCH # 10
    choice: { server: 4, other: 2 }
    changes:
      servers.4.zabState: DISCOVERY → SYNCHRONIZATION
      servers.4.acceptedEpoch: 0 → 1
      msgs.2>4: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      msgs.4>2: "+ {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 3, 1] → [FollowerProcessNEWEPOCH, 4, 2]"
  - action: LeaderProcessACKEPOCH # 11
    choice: { server: 1, other: 3 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      servers.1.currentEpoch: 0 → 1
      servers.1.ackeRecv.3: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>3: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.3>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 4, 2] → [LeaderProcessACKEPOCH, 1, 3]"
      epochLeader: "{} → {1: [1]}"
  - action: LeaderProcessACKEPOCH # 12
    choice: { server: 2, other: 4 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.currentEpoch: 0 → 1
      servers.2.ackeRecv.4: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.2>4: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.4>2: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 3] → [LeaderProcessACKEPOCH, 2, 4]"
      epochLeader.1: "[1] → [1, 2]"
