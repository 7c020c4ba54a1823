# The branches that no compared run takes. The reasons are model-labelled. docs/internals/comparison-coverage.md explains this file.

- kind: other rule
  because: Only older releases take it, whose leaders write the ISR, or whose controllers are not fenced
  branches:
    zk-mode/controller/alter-partition.ts:
      - checkIsrChange, if insistsOnOwnEpochs(kafka, stored, change, isAhead)
      - hasEligibleMembers, if acceptsInactiveMembers(kafka)
      - handleAlterPartitionWrite, unless isOwnWrite(kafka, controller, request)
      - isOwnWrite, unless states[partition]?.version === change.partitionEpoch
    zk-mode/controller/announcements.ts:
      - sendMetadataAfterFailure, if withholdsFailure(kafka, controller)
    zk-mode/controller/broker-changes.ts:
      - continueBrokerChanges, if isTogether
      - continueBrokerChanges, if isTogether (2)
    zk-mode/controller/controller-election.ts:
      - handleControllerLookup, if draft.controllers[me]?.isReplaced
      - handleControllerLookup, if draft.brokers[me]?.isBarred
      - handleControllerLookup, unless draft.brokers[me]?.resignedIn !== controller.ephemeralOwner
    zk-mode/controller/event-results.ts:
      - handleReadResult, if event === "isrChanges"
      - adoptStates, if isChanging(partition)
      - sendFirstRequests, unless isListFirst
      - sendFirstRequests, unless isListFirst (2)
    zk-mode/controller/read-results.ts:
      - keepDeadMembers, if leader === null
      - keepDeadMembers, if isDead(leader)
      - keepDeadMembers, if isDead(member)
      - keepDeadMembers, if more.length > 0
    zk-mode/controller/reassignment-results.ts:
      - isOnlyNewEpoch
    zk-mode/controller/reassignment-start.ts:
      - reassignmentsToResume, if remembered[partition]?.length
      - reassignmentsToResume, unless isStored
    zk-mode/controller/task-results.ts:
      - handleStateWrites, if isUninformed
      - handleStateWrites, if isForLeaderOnly.includes(partition)
    zk-mode/controller/transitions.ts:
      - withoutDeadLeader, if emptiesIsr(kafka, isUncleanAllowed(kafka, controller, partition))
      - stays, if controller.leftAlone?.includes(broker) === true
    zk-mode/controller/zookeeper-operations.ts:
      - buildReads, case "isrChanges"
    zk-mode/actions/zookeeper-client.ts:
      - handleWatchEvent, if path === paths.controllerEpoch
      - handleWatchEvent, if ignoresChanges
      - handleWatchEvent, if path === paths.isrChanges
      - handleResponse, case "controllerEpoch"
      - handleResponse, case "isrChange"
    zk-mode/zookeeper-client/lost-sessions.ts:
      - FailAuthentication.guard, unless connection === "lost"
      - FailAuthentication.effect, if connection === "kept"
      - resignInSession
      - FailToResign.guard
      - FailToResign.effect
- kind: other rule
  because: Only a fix that no release has takes it
  branches:
    zk-mode/controller/alter-partition.ts:
      - respond, if checksEpochFirst(kafka, result)
      - hasEligibleMembers, if added.some((member) => brokerEpochs[member] !== undefined && brokerEpochs[member] !== controller.live[member])
      - hasEligibleMembers, if brokerEpochs[member] !== undefined
      - handleAlterPartitionWrite, if isr.some((member) => result?.path === paths.brokerId(member))
      - handleAlterPartitionRead
    zk-mode/controller/control-requests.ts:
      - sendHostedReplicas, unless controller
      - sendHostedReplicas, unless kafka.behaviour.strayReplicas === "kept"
    zk-mode/controller/event-results.ts:
      - bounceLeadersAfterLoss, if Object.hasOwn(registration.data as object, "mayLackRecords")
    zk-mode/controller/task-results.ts:
      - handleTaskResult, if task.kind === "comparing"
      - handleTaskResult, unless isDone (2)
      - handleTaskResult, if task.kind === "confirming"
    zk-mode/controller/transitions.ts:
      - withoutAbandoned, unless behaviour.strayReplicas === "kept"
    zk-mode/controller/zookeeper-operations.ts:
      - buildOperations, if task.kind === "confirming"
      - buildOperations, if task.kind === "comparing"
      - memberChecks, unless czxid === undefined
    zk-mode/zookeeper-client/registration.ts:
      - register, if draft.brokers[broker]?.mayLackRecords
- kind: not compared
  because: The comparison injects no unexpected error, and no failed renewal of a session
  branches:
    zk-mode/controller/broker-changes.ts:
      - bringOnline, if failsAt(kafka, draft, me, "brokerStartup")
    zk-mode/controller/event-queue.ts:
      - failsAt, unless controller?.failsAt !== point
    zk-mode/controller/reassignment.ts:
      - decide, if failsAt(kafka, draft, me, "reassignment")
    zk-mode/controller/task-results.ts:
      - handleTaskResult, if failsAt(kafka, draft, me, task.event)
    zk-mode/zookeeper-client/lost-sessions.ts:
      - FailToRenewSession.guard
      - FailToRenewSession.effect
- kind: not compared
  because: Only an incident reassigns a partition to any list of replicas. The comparison replaces one replica, or reverses them
  branches:
    zk-mode/actions/administration/reassignment.ts:
      - reassignmentActions, if kafka.behaviour.reassignsFreely
      - reassignPartition

- kind: not compared
  because: The brokers of the comparison have no disks
  branches:
    zk-mode/controller/context.ts:
      - viewForPartition, unless offlineReplicas.length === 0
- kind: not compared
  because: No rule is replaced
  branches:
    zk-mode/actions/administration/elections.ts:
      - electsFirstReplica, unless outcome.leader === replicasOf(controller, partition)[0]
    zk-mode/controller/elect-leader.ts:
      - electLeader, if replacedRules.electLeader
- kind: not compared
  because: Kafka would give a topic without an id a random one
  branches:
    zk-mode/controller/event-results.ts:
      - handleReadResult, if topics.length > 0
      - giveMissingIds, if known
      - giveMissingIds, unless known
- kind: not compared
  because: The comparison removes replicas one by one and makes redundant writes, as Kafka does
  branches:
    zk-mode/controller/event-results.ts:
      - handleReadResult, unless refused
    zk-mode/controller/repeated-writes.ts:
      - readRefused, unless kafka.behaviour.makesRedundantWrites
    zk-mode/controller/offline-replicas.ts:
      - takeTransitions, unless kafka.behaviour.removesReplicasOneByOne
    zk-mode/controller/reassignment.ts:
      - runStep, unless kafka.behaviour.removesReplicasOneByOne
      - nextRemoval, unless removesReplicasOneByOne
    zk-mode/controller/task-results.ts:
      - skipsStoppingBrokers, unless isElection(controller, transition)
      - skipsStoppingBrokers, unless isr.every((broker) => broker in controller.live)
      - partitionsLeftBy, if next.isr.includes(broker)
- kind: not compared
  because: The ZooKeeper server of the comparison neither loses its data nor lags
  branches:
    zk-mode/controller/task-results.ts:
      - handleTaskResult, if results.some((result) => !result.ok && result.error === "SessionExpired")
      - handleTaskResult, if result.error === "SessionExpired"
    zk-mode/actions/zookeeper-client.ts:
      - DisconnectFromZooKeeper.effect, if splitsBatches
    zk-mode/zookeeper-client/registration.ts:
      - handleConnection, if isOfOtherCluster(kafka, draft, broker, storedClusterId(draft, broker))
      - isOfOtherCluster, if partitions.some((partition) => (replicas[replicaName(broker, partition)]?.topicId ?? clusterId + 1) <= clusterId)
      - handleRegistration, if result.error === "NoNode"
      - beginCluster
- kind: impossible
  because: The step's guard has excluded it. Kafka gets the rejected requests in refusals.ts, which is no step
  branches:
    zk-mode/actions/administration/elections.ts:
      - decideElection, if replicas.length === 0
      - decideElection, if controller.deletions[topicOf(partition)] !== undefined
      - decideElection, unless stored
      - decideElection, if stored.leader === replicas[0]
      - decideElection, if elected === null
      - decideElection, if elected.leader === stored.leader
      - decideElection, if isEligible(controller, stored.leader)
      - elect, if typeof outcome === "string"
    zk-mode/actions/administration/reassignment.ts:
      - ReverseReplicas, unless before.length > 1
      - targetOfCancellation, unless isBeingReassigned(assignment)
      - reassign, if target === null
      - reassign, if error !== null
      - reassign, unless controller.states[partition]
      - validateTarget, unless addsLive
      - validateTarget, unless isReplicaList(target)
      - validateTarget, unless assignment.replicas.length > 0
      - validateTarget, unless controller.deletions[topicOf(partition)] === undefined
      - validateTarget, unless exists
      - applyMove, unless before.includes(from)
      - applyMove, if before.includes(to)
- kind: impossible
  because: The checks before it have decided it
  branches:
    zk-mode/controller/alter-partition.ts:
      - checkIsrChange, if leaderEpoch > stored.leaderEpoch
      - isStored, unless stored.leader === leader
      - isStored, unless stored.leaderEpoch === leaderEpoch
    zk-mode/controller/broker-changes.ts:
      - continueBrokerChanges, unless controller?.registered
    zk-mode/controller/context.ts:
      - isConnected, unless live[broker] !== undefined
    zk-mode/controller/controlled-shutdown.ts:
      - endShutdown, unless controller?.leaving
    zk-mode/controller/controller-election.ts:
      - handleControllerLookup, unless epoch?.ok
      - handleControllerLookup, if epoch.version === undefined
    zk-mode/controller/reassignment-results.ts:
      - handleAssignmentWrite, unless result?.ok
      - handleAssignmentWrite, unless result?.ok (2)
      - handleAssignmentWrite, unless written?.ok
      - handleAssignmentWrite, unless written.version !== undefined
      - recordAcceptedTarget, if reassigned?.topicId !== topicId
    zk-mode/controller/reassignment.ts:
      - runStep, unless decide(kafka, draft, me, partition)
    zk-mode/controller/task-results.ts:
      - isFenced, unless result.error === "BadVersion"
    zk-mode/actions/zookeeper-client.ts:
      - handleWatchEvent, unless path.startsWith(paths.topics) (2)
    zk-mode/zookeeper-purpose.ts:
      - requestIfPossible, unless canRequest(draft, brokerProcess(me))
- kind: impossible
  because: It narrows a type
  branches:
    zk-mode/actions/administration/reassignment.ts:
      - reassignmentAction.effect, unless controller
    zk-mode/controller/announcements.ts:
      - sendMetadata, unless controller
      - sendMetadataAfterFailure, unless controller
      - sendPartitionStates, unless controller
    zk-mode/controller/assignments.ts:
      - setAssignment, unless topic
    zk-mode/controller/candidacy.ts:
      - queueElection, unless broker
      - decideToStand, unless broker
    zk-mode/controller/control-requests.ts:
      - sendToBroker, unless controller
      - partitionState, unless stored
      - partitionState, unless topic
      - partitionMetadata, unless stored
      - partitionMetadata, unless topic
      - sendStopReplica, unless controller
      - sendStopReplica, unless known
      - dropRequests, unless channel
      - dropResponses, unless channel
    zk-mode/controller/controller-election.ts:
      - handleElectionResult, unless version.version !== undefined
      - resign, unless broker
    zk-mode/controller/event-queue.ts:
      - startTask, unless controller
      - sendTask, unless controller?.task
    zk-mode/controller/read-results.ts:
      - readResults, unless result.path !== undefined
      - updateStates, unless assignment
    zk-mode/controller/reassignment-results.ts:
      - handleAssignmentWrite, unless controller
      - handleAssignmentWrite, unless topic
      - handleReassignmentWrite, unless controller
    zk-mode/controller/reassignment.ts:
      - runStep, unless controller
      - runStep, unless step
      - writeState, unless controller
      - writeState, unless stored
    zk-mode/controller/task-results.ts:
      - handleTaskResult, unless task
      - handleStateWrites, unless controller
    zk-mode/controller/zookeeper-operations.ts:
      - topicRestoration, if known === undefined
      - assignmentWrites, unless topic
    zk-mode/zookeeper-client/registration.ts:
      - storedClusterId, if server === null
      - handleRegistration, unless result.czxid !== undefined
      - handleRegistration, unless result?.ok === false
      - completeRegistration, unless broker
      - handleTopicConfigs, unless broker
- kind: not reached
  because: A controller meets a state of its successor only after a listed difference
  branches:
    zk-mode/controller/controller-election.ts:
      - isWithinEvent, if task.event === "states"
    zk-mode/controller/offline-replicas.ts:
      - planRemoval, if stored.controllerEpoch > controller.epoch
    zk-mode/controller/reassignment.ts:
      - runStep, if stored.controllerEpoch > controller.epoch
    zk-mode/controller/transitions.ts:
      - planTransition, if stored.controllerEpoch > controller.epoch
- kind: not reached
  because: It needs a rare combination of faults
  branches:
    zk-mode/controller/alter-partition.ts:
      - checkIsrChange, if stored === undefined
      - checkIsrChange, if controller.unseenWrites?.[partition] === change.partitionEpoch
      - checkIsrChange, if partitionEpoch < stored.version
    zk-mode/controller/assignments.ts:
      - checkCompletion, unless controller.states[partition]
    zk-mode/controller/broker-changes.ts:
      - bringOnline, unless leads(id)
    zk-mode/controller/controlled-shutdown.ts:
      - beginShutdown, unless stored
    zk-mode/controller/controller-election.ts:
      - resign, if leaving
    zk-mode/controller/deletion-state.ts:
      - wasAskedToDelete, if isBeingAsked(controller, topic, broker)
    zk-mode/controller/event-queue.ts:
      - sendTask, unless canRequest(draft, brokerProcess(me))
    zk-mode/controller/event-results.ts:
      - handleReadResult, unless removeFinished(kafka, draft, me, found)
    zk-mode/controller/next-work.ts:
      - doNextWork, if controller.finished
    zk-mode/controller/read-results.ts:
      - updateTopics, unless known
      - updateTopics, if known.topicId !== now?.topicId
    zk-mode/controller/reassignment-node.ts:
      - overlooksRequest, if controller.reassignments[partition]?.kind === "stalled"
      - startRequested, if replicasOf(controller, partition).length === 0
      - removeFinished, unless found.has(paths.reassignments)
    zk-mode/controller/reassignment-results.ts:
      - handleAssignmentWrite, unless stored !== undefined
      - isAnnouncedWrite, if broker > last
      - isAnnouncedWrite, unless isLast
    zk-mode/controller/reassignment-start.ts:
      - forgetAdded, if stored === undefined
      - forgetAdded, if controllerEpoch !== epoch
    zk-mode/controller/reassignment.ts:
      - runStep, unless stored (2)
      - decide, unless stored
      - canChange, if controller.failsReplicaChanges
      - canChange, if wasAskedToDelete(controller, partition, broker)
    zk-mode/controller/repeated-writes.ts:
      - planRepetition, if version === undefined
      - planRepetition, unless sameData(data, next)
    zk-mode/controller/topic-deletion.ts:
      - askBrokers, if controller.replicaDeletions?.[topic]?.[broker]
      - receiveConfirmation, unless controller.epoch === controllerEpoch
      - receiveConfirmation, unless controller.topics[topic]?.topicId === topicId
    zk-mode/controller/topic-removal.ts:
      - forgetTopic, unless topicId !== undefined
    zk-mode/controller/transitions.ts:
      - planTransition, if controller.unelected?.[partition]
    zk-mode/controller/unclean-topics.ts:
      - updateSettings, unless state === "offline"
    zk-mode/controller/zookeeper-operations.ts:
      - topicRemoval, if controller.notCreated?.includes(partition)
      - topicRemoval, unless controller.topics[topic]
