// The budgets that `otherBudgets` sets, by model. Users' scenarios rely on these lists, so never add to one: a new fault would
// join their runs unasked, and could fail a check that passed. A later budget stays at 0 unless a scenario names it.

const covered: Readonly<Record<string, string>> = {
  cluster: `
    applicationAborts authenticationFailures brokerCrashes brokersAdded brokersRemoved configsAltered
    controlledShutdowns controllerMoves cuts diskFailures failedEvents failedIsrWrites failedLogCreations
    failedReassignments failedRenewals failedResignations failedSends idExpiries interruptedLoads lateMarkers
    lateRequests lostDisks lostTails missingTopicsCreated offsetLookups preferredElections producerCrashes
    producerStarts reads reassignments rebalances recordDeletions records retentions secondBrokers serverCrashes
    serverDiskLosses serverTailLosses sessionExpiries slowFollowers slowLogCreations stateWriteTimeouts
    stopReplicasResent timeouts topicsCreated topicsDeleted topicsExpanded transactionTimeouts transactionsBegun
    uncleanElections`,
  kraft: `
    applicationAborts authenticationFailures brokerCrashes brokersAdded brokersRemoved configsAltered
    controlledShutdowns controllerCrashes controllerDiskLosses controllerFailovers controllerStops
    controllerTailLosses cuts diskFailures electionTimeouts failedEvents failedLogCreations failedRenewals
    failedReplays failedResignations failedSends freeReassignments idExpiries lateAnswers lateFencings lateMarkers
    lateRequests lostDisks lostTails memberChanges missingTopicsCreated offsetLookups preferredElections
    producerCrashes producerStarts reads reassignments rebalances recordDeletions records registrationsRepeated
    removalTimeouts replicasRemoved retentions secondBrokers sessionExpiries slowFollowers snapshotsDeleted
    snapshotsLoaded stateWriteTimeouts topicsCreated topicsDeleted topicsExpanded transactionTimeouts
    transactionsBegun uncleanElections voterChanges`,
  zookeeper: `
    abandonedSessions clientCrashes closes creates cuts diskErrors epochWriteFailures locks memberChanges nodeChanges
    plainReads reads serverCrashes serverDiskLosses serverSnapshotLosses serverTailLosses sessionExpiries snapshots
    staleConnections stalledCommits timeouts transactions truncationErrors watches writes`,
  transactions: `
    applicationAborts coordinatorChanges failedSends idExpiries lateMarkers lateRequests leaderChanges producerCrashes
    producerStarts reads rebalances stateWriteTimeouts transactionTimeouts transactionsBegun`,
  "consumer-groups": `
    brokerCrashes consumerCloses consumerCrashes consumerPauses consumerStarts coordinatorChanges delayedAssignments
    disconnects earlyHeartbeats lateRequests offsetExpiries partitionsAdded records sessionExpiries slowPolls
    subscriptionChanges`,
  "exactly-once": `
    applicationAborts consumerCloses consumerCrashes consumerPauses consumerStarts coordinatorChanges
    delayedAssignments disconnects earlyHeartbeats failedSends idExpiries lateMarkers lateRequests leaderChanges
    partitionsAdded records slowPolls stateWriteTimeouts subscriptionChanges transactionTimeouts`,
  compaction: `
    brokerCrashes cleanings diskLosses leaderChanges partialCleanings producerExpiries reads records retentionPeriods
    retentions`,
}

/** Undefined for a user's own system, all of whose budgets are covered. */
export const coveredBudgetsOf = (model: string): readonly string[] | undefined =>
  Object.hasOwn(covered, model) ? covered[model]?.trim().split(/\s+/) : undefined
