import { clusterStatus, committedOffsets, readStoredRecords, requirePartition, runningLeader } from "./contents.ts"
import { ActiveFaults } from "./faults/active.ts"
import { runFaultCommand } from "./faults/commands.ts"
import type { ClusterFaultContext } from "./faults/context.ts"
import { coordinatorLog } from "./faults/leaders.ts"
import { clusterTarget } from "./faults/table.ts"
import { faultMethods, inject } from "./faults/target.ts"
import { expire, listTimeouts } from "./faults/timeouts.ts"
import { FaultTriggers } from "./faults/triggers.ts"
import type { Faults } from "./faults/types.ts"
import type { ServedCluster, ServedListener } from "./library.ts"
import type { BrokerPorts } from "./ports.ts"
import { InternalProducer } from "./producer.ts"
import type { ClusterServer } from "./server.ts"

/** Draining repeats, because each consumer that leaves starts another rebalance. */
const drainIntervalMs = 100

type Controls = Omit<
  ServedCluster,
  keyof ServedListener | "listeners" | "listen" | "httpUrl" | "ignoredSettings" | "stop" | "stopped"
>

/** The methods with which a test injects faults into a cluster, and looks into it. */
export function createControls(server: ClusterServer, ports: BrokerPorts): Controls {
  /** Lets the model react to a fault, and closes the connections to brokers that clients can no longer reach. */
  function settle(): void {
    server.driver.settle()
    ports.dropUnreachable()
  }
  const context: ClusterFaultContext = { server, driver: server.driver, active: new ActiveFaults(settle), settle }
  const target = clusterTarget(context, ports)
  const triggers = new FaultTriggers(target)
  const producer = new InternalProducer(server)
  return {
    ...faultMethods<Faults>(target),
    inject: (name, ...args) => inject(target, name, args),
    run: (command) => runFaultCommand(target, triggers, command),
    at: (trigger, act) => triggers.arm(trigger, act),
    watch: ports.watchers.add,
    timeouts: () => listTimeouts(context),
    expire: (isChosen) => expire(context, isChosen),
    drain: () => drain(context),
    produce: (topic, record, timeoutMs) => producer.send(topic, record, timeoutMs),
    status: (options) => ({
      ...clusterStatus(server, options?.internal),
      faults: context.active.commands,
      triggers: triggers.statuses,
    }),
    leaderOf: (topic, partition) => runningLeader(server, requirePartition(server, topic, partition)),
    coordinatorOf: (of) => runningLeader(server, coordinatorLog(context, of)),
    records: (topic, options) => readStoredRecords(server, topic, options, options?.from),
    committedOffsets: (group) => committedOffsets(server, group),
  }
}

/**
 * Lets consumers close quickly at the end of a test. A client often cannot close while it waits for a Fetch, JoinGroup
 * or SyncGroup response. So from now on an empty fetch waits only a moment, and the join and sync timeouts of
 * rebalances expire at once. It removes no records, and lasts until the cluster stops.
 */
function drain(context: ClusterFaultContext): void {
  const { server } = context
  server.endsLongPolls = true
  for (const wake of server.longPolls.keys()) wake()
  expire(context, ({ kind }) => kind === "join" || kind === "sync")
  server.clock.after(drainIntervalMs, () => drain(context))
}
