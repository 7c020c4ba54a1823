import { attempt } from "../driver/open/steps.ts"
import type { BrokerId, PartitionName } from "../model/broker/ids.ts"
import { isServing, isUp } from "../model/broker/liveness.ts"
import { brokerProcess } from "../model/broker/names.ts"
import type { PartitionRegistration } from "../model/kraft/controller/partition.ts"
import { withReplicas } from "../model/kraft/controller/reassign.ts"
import { withElection } from "../model/kraft/controller/requested-election.ts"
import { controllerProcess } from "../model/kraft/names.ts"
import { linkName } from "../model/network/state.ts"
import { outsideClient } from "../model/open/cluster.ts"
import { offsetsLog, transactionLog } from "../model/transactions/entries.ts"
import { QuorateError } from "../support/errors.ts"
import { partitionNamed } from "./contents.ts"
import { memberKey, modelId, type Server } from "./server.ts"
import { fireTimers, type Timer } from "./timers.ts"
import type { Faults } from "./types.ts"

function demand(condition: unknown, otherwise: string): asserts condition {
  if (!condition) throw new QuorateError("USAGE", otherwise)
}

export function faultsOf(server: Server): Faults {
  const { driver } = server
  const { state, kraft } = driver.open
  const known = (broker: number): BrokerId => {
    demand(driver.brokers.includes(broker), `expected a broker from 1 to ${driver.brokers.length}, found ${broker}`)
    return broker
  }
  function settle(): void {
    driver.settle()
    for (const ports of server.ports) ports.dropUnreachable()
  }
  function happen(action: Parameters<typeof driver.happen>[0], broker: number, otherwise: string): void {
    demand(driver.happen(action, { broker: known(broker) }), `broker ${broker} ${otherwise}`)
    settle()
  }
  function stir(): void {
    driver.disturb()
    settle()
  }
  function move(partition: PartitionName, wanted: number | undefined): void {
    const { leader, isr, replicas } = driver.metadata.partitions[partition] as PartitionRegistration
    const others = isr.filter((one) => one !== leader)
    const to = wanted ?? others.find((one) => one > Number(leader)) ?? others[0]
    if (to === leader) return
    demand(
      to !== undefined && others.includes(to),
      `${partition} can move only to another member of its ISR, which is ${isr.join(", ") || "empty"}`,
    )
    driver.administer(
      withReplicas(kraft.rules, driver.metadata, partition, [to, ...replicas.filter((one) => one !== to)]),
    )
    elect(partition, "preferred")
  }
  function elect(partition: PartitionName, election: "preferred" | "unclean"): void {
    const error = driver.administer(withElection(kraft.rules, driver.metadata, partition, election))
    settle()
    demand(error === null, `the controller rejected an election for ${partition}: ${error}`)
  }
  function expire(isDue: (timer: Timer) => boolean, otherwise: string): void {
    demand(fireTimers(server, isDue) > 0, otherwise)
    settle()
  }
  const faults: Faults = {
    crash: (broker) => happen("CrashBroker", broker, "is already down"),
    shutDown(broker) {
      attempt(driver.open, "CheckpointHighWatermarks", { broker: known(broker) })
      happen(isServing(state, broker) ? "ShutDownBroker" : "CrashBroker", broker, "is already down")
      // It waits until all others know, or are fenced.
      if (isUp(state, broker) && fireTimers(server, ({ kind }) => kind === "broker") > 0) settle()
    },
    restart(broker) {
      if (isUp(state, known(broker))) faults.shutDown(broker)
      happen("RestartBroker", broker, "is still stopping")
    },
    loseDisk(broker) {
      if (isUp(state, known(broker))) faults.crash(broker)
      server.store.noteGarbage()
      // A broker without records has nothing to lose.
      if (driver.happen("RestartBrokerWithoutDisk", { broker })) settle()
      else faults.restart(broker)
    },
    moveLeader: (topic, partition, to) => move(partitionNamed(server, topic, partition), to),
    moveCoordinator(of, to) {
      demand(of === "groups" || of === "transactions", `expected groups or transactions, found ${of}`)
      move(of === "groups" ? offsetsLog : transactionLog, to)
    },
    electUnclean: (topic, partition) => elect(partitionNamed(server, topic, partition), "unclean"),
    holdBack: (broker) => void driver.replication.heldBack.add(known(broker)),
    release(broker) {
      demand(driver.replication.heldBack.delete(known(broker)), `broker ${broker} is not held back`)
      stir()
    },
    cut(broker, from) {
      const own = brokerProcess(known(broker))
      const other =
        from === "controller" ? controllerProcess : from === "clients" ? outsideClient : brokerProcess(known(from))
      demand(own !== other, "a broker cannot be partitioned from itself")
      for (const link of [linkName(own, other), linkName(other, own)]) state.links[link] = false
      stir()
    },
    heal() {
      for (const link in state.links) state.links[link] = true
      driver.replication.heldBack.clear()
      stir()
    },
    expireBroker(broker) {
      if (driver.happen("ExpireLostSession", { broker: known(broker) })) settle()
      else happen("ExpireSession", broker, "has no session")
    },
    expireMember(group, member) {
      const isMeant = (id = ""): boolean =>
        [undefined, id, server.members.get(memberKey(group, id))?.clientId].includes(member)
      expire(
        ({ kind, id, memberIds }) => kind === "session" && id === group && isMeant(memberIds?.[0]),
        `the group ${group} has no session${member === undefined ? "" : ` of ${member}`} that could expire`,
      )
    },
    expireTransaction: (wanted) =>
      expire(({ kind, id }) => kind === "transaction" && id === modelId(wanted), `${wanted} has no open transaction`),
  }
  return faults
}
