# Survivors that do no harm, by the id of the mutant. The reasons are model-labelled.
'kraft/controller/brokers.ts always: (!isFenced || rules.eligibleLeaderReplicas === "off") 0': only an older or wrong rule depends on it
"kraft/quorum/membership.ts dropped: Object.assign(draft.quorum[voter] as Draft<Voter>, { joining: offset }) 0": only an older or wrong rule depends on it
"transactions/coordinator/end-txn.ts always: identity.producerEpoch + 1 !== state.producerEpoch 0": only an older or wrong rule depends on it
"zk-mode/controller/broker-changes.ts always: !delaysBrokerList(kafka) 0": only an older or wrong rule depends on it
"zookeeper/peer/lifecycle.ts dropped: writeAll(draft, behaviour, id, unwritten) 1": only an older or wrong rule depends on it
"kraft/quorum/processes.ts always: grantsAfterResignation(kraft) 0": it is the correction of KAFKA-20895
"zk-mode/controller/read-results.ts always: more.length > 0 0": it stores an empty list in place of none
"zookeeper/peer/new-leader.ts bound moved: committed.length > 0 0": it adds a step that logs nothing
"zookeeper/peer/fuzzy-snapshots.ts dropped: writeSnapshot(draft, id, { nodes, sessions: sessions ?? tree.sessions }, zxid) 0": the earlier snapshot and the log stay
"broker/client/connection.ts never: !producer || broker == null 0": the guard of the action has tested it
