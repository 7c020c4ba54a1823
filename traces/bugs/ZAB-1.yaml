# ZAB-1: If a leader sends proposals only to followers that have acknowledged its history, a late follower misses a proposal that it must then commit.
# 1. A leader and one follower are in the broadcast phase. Another follower joins late and receives the history, which has no transaction.
# 2. The leader receives a request and proposes it. The late follower has not acknowledged NEWLEADER yet, so the leader does not send it a PROPOSE.
# 3. The transaction is committed. Only then does the leader receive the late follower's acknowledgement. It responds with a COMMIT-LD for a transaction that this follower will never get.
# Fixed: The paper does not say to which followers a leader sends its proposals. They must go to all followers that it has sent NEWLEADER, whether they have acknowledged it or not.
#
# Violated: ZAB-1: If a leader sends proposals only to followers that have acknowledged its history, a late follower misses a proposal that it must then commit.
# The trace has 21 steps.
# See it happen: quorate replay traces/bugs/ZAB-1.yaml

format: quorate-trace/2
property: ShouldNotBeTriggered
says: "ZAB-1: If a leader sends proposals only to followers that have acknowledged its history, a late follower misses a proposal that it must then commit."
model: zookeeper/published
baseline: defaults-2026
config:
  maxTransactions: 1
  maxTimeouts: 0
  proposeTo: newLeaderAcked
found: { by: exhaustive, states: 1873, depth: 22, shortest: true }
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
  - action: LeaderProcessACKEPOCH # 11
    choice: { server: 1, other: 3 }
    changes:
      servers.1.ackeRecv.3: "absent → {connected: true, peerLastEpoch: 0, peerHistory: []}"
      msgs.1>3: "+ {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.3>1: "− {mtype: ACKEPOCH, mepoch: 0, mhistory: []}"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 2] → [LeaderProcessACKEPOCH, 1, 3]"
  - action: FollowerProcessNEWLEADER # 12
    choice: { server: 2, other: 1 }
    changes:
      servers.2.currentEpoch: 0 → 1
      msgs.1>2: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.2>1: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[LeaderProcessACKEPOCH, 1, 3] → [FollowerProcessNEWLEADER, 2, 1]"
  - action: FollowerProcessNEWLEADER # 13
    choice: { server: 3, other: 1 }
    changes:
      servers.3.currentEpoch: 0 → 1
      msgs.1>3: "− {mtype: NEWLEADER, mepoch: 1, mhistory: []}"
      msgs.3>1: "[] → [{mtype: ACKLD, mzxid: 0}]"
      recorder.pc: "[FollowerProcessNEWLEADER, 2, 1] → [FollowerProcessNEWLEADER, 3, 1]"
  - action: LeaderProcessACKLD # 14
    choice: { server: 1, other: 2 }
    changes:
      servers.1.zabState: SYNCHRONIZATION → BROADCAST
      servers.1.ackldRecv.2: "absent → {connected: true}"
      msgs.1>2: "[] → [{mtype: COMMITLD, mzxid: 0}]"
      msgs.2>1: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[FollowerProcessNEWLEADER, 3, 1] → [LeaderProcessACKLD, 1, 2]"
  - action: FollowerProcessCOMMITLD # 15
    choice: { server: 2, other: 1 }
    changes:
      servers.2.zabState: SYNCHRONIZATION → BROADCAST
      msgs.1>2: "[{mtype: COMMITLD, mzxid: 0}] → []"
      recorder.pc: "[LeaderProcessACKLD, 1, 2] → [FollowerProcessCOMMITLD, 2, 1]"
  - action: LeaderProcessRequest # 16
    choice: { server: 1 }
    changes:
      servers.1.history: "+ {zxid: 1000001, value: 0, ackSid: [1], epoch: 1}"
      recorder.{nTransaction,nClientRequest}: 0 → 1
      recorder.pc: "[FollowerProcessCOMMITLD, 2, 1] → [LeaderProcessRequest, 1]"
  - action: LeaderBroadcastPROPOSE # 17
    choice: { server: 1 }
    changes:
      servers.1.sendCounter: 0 → 1
      msgs.1>2: "+ {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      recorder.pc: "[LeaderProcessRequest, 1] → [LeaderBroadcastPROPOSE, 1]"
      proposalMsgsLog.1: "[] → [{epoch: 1, zxid: 1000001, data: 0}]"
  - action: FollowerProcessPROPOSE # 18
    choice: { server: 2, other: 1 }
    changes:
      servers.2.history: "+ {zxid: 1000001, value: 0, ackSid: [], epoch: 1}"
      msgs.1>2: "− {mtype: PROPOSE, mzxid: 1000001, mdata: 0}"
      msgs.2>1: "[] → [{mtype: ACK, mzxid: 1000001}]"
      recorder.pc: "[LeaderBroadcastPROPOSE, 1] → [FollowerProcessPROPOSE, 2, 1]"
  - action: LeaderProcessACK # 19
    choice: { server: 1, other: 2 }
    changes:
      servers.1.history.0.ackSid: "[1] → [1, 2]"
      servers.1.lastCommitted.index: 0 → 1
      servers.1.lastCommitted.zxid: 0 → 1000001
      msgs.1>2: "[] → [{mtype: COMMIT, mzxid: 1000001}]"
      msgs.2>1: "[{mtype: ACK, mzxid: 1000001}] → []"
      recorder.pc: "[FollowerProcessPROPOSE, 2, 1] → [LeaderProcessACK, 1, 2]"
  - action: LeaderProcessACKLD # 20
    choice: { server: 1, other: 3 }
    changes:
      servers.1.ackldRecv.3: "absent → {connected: true}"
      msgs.1>3: "[] → [{mtype: COMMITLD, mzxid: 1000001}]"
      msgs.3>1: "[{mtype: ACKLD, mzxid: 0}] → []"
      recorder.pc: "[LeaderProcessACK, 1, 2] → [LeaderProcessACKLD, 1, 3]"
  - action: FollowerProcessCOMMITLD # 21
    choice: { server: 3, other: 1 }
    changes:
      servers.3.zabState: SYNCHRONIZATION → BROADCAST
      servers.3.lastCommitted.index: 0 → 1
      servers.3.lastCommitted.zxid: 0 → 1000001
      msgs.1>3: "[{mtype: COMMITLD, mzxid: 1000001}] → []"
      recorder.pc: "[LeaderProcessACKLD, 1, 3] → [FollowerProcessCOMMITLD, 3, 1]"
      violatedInvariants.proposalInconsistent: false → true
