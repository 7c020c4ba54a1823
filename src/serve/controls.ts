import { clusterStatus, committedOffsets, partitionNamed, runningLeader, storedRecords } from "./contents.ts"
import { ActiveFaults } from "./faults/active.ts"
import { runFaultCommand } from "./faults/commands.ts"
import { coordinatorLog } from "./faults/leaders.ts"
import type { Scene } from "./faults/scene.ts"
import { clusterTarget } from "./faults/table.ts"
import { faultMethods, inject } from "./faults/target.ts"
import { expire, timeouts } from "./faults/timeouts.ts"
import { Triggers } from "./faults/triggers.ts"
import type { Faults } from "./faults/types.ts"
import type { ServedCluster, ServedListener } from "./library.ts"
import type { Ports } from "./ports.ts"
import { Producer } from "./producer.ts"
import type { Server } from "./server.ts"

/** Draining repeats, because each consumer that leaves starts another rebalance. */
const drainIntervalMs = 100

type Controls = Omit<
  ServedCluster,
  keyof ServedListener | "listeners" | "listen" | "httpUrl" | "ignoredSettings" | "stop" | "stopped"
>

/** The methods with which a test injects faults into a cluster, and looks into it. */
export function controlsOf(server: Server, ports: Ports): Controls {
  function settle(): void {
    server.driver.settle()
    ports.dropUnreachable()
  }
  const scene: Scene = { server, driver: server.driver, active: new ActiveFaults(settle), settle }
  const target = clusterTarget(scene, ports)
  const triggers = new Triggers(target)
  const producer = new Producer(server)
  return {
    ...faultMethods<Faults>(target),
    inject: (name, ...args) => inject(target, name, args),
    run: (command) => runFaultCommand(target, triggers, command),
    at: (trigger, act) => triggers.arm(trigger, act),
    watch: ports.watchers.add,
    timeouts: () => timeouts(scene),
    expire: (isChosen) => expire(scene, isChosen),
    drain: () => drain(scene),
    produce: (topic, record, timeoutMs) => producer.send(topic, record, timeoutMs),
    status: (options) => ({
      ...clusterStatus(server, options?.internal),
      faults: scene.active.commands,
      triggers: triggers.statuses,
    }),
    leaderOf: (topic, partition) => runningLeader(server, partitionNamed(server, topic, partition)),
    coordinatorOf: (of) => runningLeader(server, coordinatorLog(scene, of)),
    records: (topic, options) => storedRecords(server, topic, options, options?.from),
    committedOffsets: (group) => committedOffsets(server, group),
  }
}

function drain(scene: Scene): void {
  const { server } = scene
  server.endsLongPolls = true
  for (const wake of server.longPolls.keys()) wake()
  expire(scene, ({ kind }) => kind === "join" || kind === "sync")
  server.clock.after(drainIntervalMs, () => drain(scene))
}
