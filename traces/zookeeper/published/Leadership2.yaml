# Violated: No epoch ever has more than one established leader. Wrong here: a new epoch is the highest accepted one, instead of a higher one
# The trace has 13 steps.
# See it happen: quorate replay traces/zookeeper/published/Leadership2.yaml

format: quorate-trace/2
property: Leadership2
says: "No epoch ever has more than one established leader. Wrong here: a new epoch is the highest accepted one, instead of a higher one"
model: zookeeper/published
baseline: defaults-2026
config:
  servers: 2
  maxTransactions: 1
  newEpoch: highest
found: { by: random, seed: 1, path: "1:0:0", runs: 230, steps: 1918, shrunkFrom: 16, shortest: true }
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
  - action: Timeout # 7
    choice: { server: 1, other: 2 }
    changes:
      servers.1.state: LEADING → LOOKING
      servers.{1,2}.zabState: SYNCHRONIZATION → ELECTION
      servers.1.learners: "[1, 2] → []"
      servers.2.state: FOLLOWING → LOOKING
      servers.2.connectInfo: 1 → none
      msgs.1>2: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      recorder.nTimeout: 0 → 1
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 2] → [Timeout, 1, 2]"
  - action: UpdateLeader # 8
    choice: { server: 2 }
    changes:
      servers.2.state: LOOKING → LEADING
      servers.2.zabState: ELECTION → DISCOVERY
      servers.2.learners: "[] → [2]"
      servers.2.cepochRecv: "{} → {2: {connected: true, epoch: 1}}"
      servers.2.ackeRecv.2: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      servers.2.ackldRecv: "{} → {2: {connected: true}}"
      leaderOracle: 1 → 2
      recorder.pc: "[Timeout, 1, 2] → [UpdateLeader, 2]"
  - action: FollowLeader # 9
    choice: { server: 1 }
    changes:
      servers.1.state: LOOKING → FOLLOWING
      servers.1.zabState: ELECTION → DISCOVERY
      recorder.pc: "[UpdateLeader, 2] → [FollowLeader, 1]"
  - action: ConnectAndFollowerSendCEPOCH # 10
    choice: { server: 2, other: 1 }
    changes:
      servers.1.connectInfo: none → 2
      servers.2.learners: "[2] → [1, 2]"
      msgs.1>2: "[] → [{mtype: CEPOCH, mepoch: 1}]"
      recorder.pc: "[FollowLeader, 1] → [ConnectAndFollowerSendCEPOCH, 2, 1]"
  - action: LeaderProcessCEPOCH # 11
    choice: { server: 2, other: 1 }
    changes:
      servers.2.cepochRecv.1: "absent → {connected: true, epoch: 1}"
      msgs.1>2: "[{mtype: CEPOCH, mepoch: 1}] → []"
      msgs.2>1: "[] → [{mtype: NEWEPOCH, mepoch: 1}]"
      recorder.pc: "[ConnectAndFollowerSendCEPOCH, 2, 1] → [LeaderProcessCEPOCH, 2, 1]"
  - action: FollowerProcessNEWEPOCH # 12
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: DISCOVERY → SYNCHRONIZATION
      msgs.1>2: "+ {mtype: ACKEPOCH, mepoch: 1, mhistory: []}"
      msgs.2>1: "[{mtype: NEWEPOCH, mepoch: 1}] → []"
      recorder.pc: "[LeaderProcessCEPOCH, 2, 1] → [FollowerProcessNEWEPOCH, 1, 2]"
  - action: LeaderProcessACKEPOCH # 13
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: DISCOVERY → SYNCHRONIZATION
      servers.2.currentEpoch: 0 → 1
      servers.2.ackeRecv.1: "absent → {connected: true, peerLastEpoch: 1, peerHistory: []}"
      msgs.1>2: "− {mtype: ACKEPOCH, mepoch: 1, mhistory: []}"
      msgs.2>1: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      recorder.pc: "[FollowerProcessNEWEPOCH, 1, 2] → [LeaderProcessACKEPOCH, 2, 1]"
      epochLeader.1: "[1] → [1, 2]"
