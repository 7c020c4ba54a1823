// The KRaft controllers or the ZooKeeper servers of a real cluster, as keys of a model.

import { votersMax } from "../../model/sizes.ts"
import { formatCount } from "../../support/text.ts"
import type { InterpretedCluster } from "../interpret/interpret.ts"
import { settingOf } from "../interpret/values.ts"
import { brokersOf, type ClusterLayout, isEnsemble, kindNames, votersOf } from "../layout.ts"
import { hasEvent } from "./events.ts"
import { hasUsableRacks, listRacks } from "./racks.ts"
import type { ClusterUse, ConfigPart } from "./use.ts"

export function convertQuorum(
  { layout, brokerSettings, serverSettings }: InterpretedCluster,
  { events }: ClusterUse,
): ConfigPart {
  const { metadata, profiles } = layout
  const all = votersOf(layout).toSorted((a, b) => Number(a.seat) - Number(b.seat))
  const voters = all.slice(0, votersMax)
  const mayLoseRack = events === undefined || hasEvent(events, /-(rack|site)$|Site$/)
  const racks = mayLoseRack && hasUsableRacks(layout) ? listRacks(voters, "seat") : undefined
  const kind = kindNames[metadata.kind === "kraft" ? "controller" : "zookeeper"]
  const observers = layout.servers.filter((one) => one.kind === "zookeeper" && one.seat === undefined)
  const notes = [
    ...(voters.every(({ id, seat }) => id === seat)
      ? []
      : [
          `The model numbers the ${kind}s from 1. In your cluster, their ids are ${voters.map(({ id }) => id).join(", ")}.`,
        ]),
    ...(observers.length === 0 ? [] : [`The result does not cover ${formatCount(observers.length, "observer")}.`]),
  ]
  const doubts = all.length > votersMax ? [`the model has only ${votersMax} of the ${all.length} voters`] : []
  if (metadata.kind === "kraft") {
    const isStatic = brokerSettings.some((one) => settingOf(one, "controller.quorum.voters"))
    const kraft = {
      controllers: voters.length,
      racks,
      // This key has an effect only on a new disk, and makes an incident use the slowest level of detail.
      voterIdentity: isStatic && hasEvent(events ?? [], /^lose-controller-disk$/) ? "number" : undefined,
    }
    const combined = describeCombined(layout, events)
    return { config: { kraft }, notes: [...notes, ...combined.notes], doubts: [...doubts, ...combined.doubts] }
  }
  const isUnsynced = serverSettings.some((one) => settingOf(one, "forceSync")?.value.trim() === "no")
  const { groups, weights } = metadata
  const zookeeper = { groups, weights, racks, forceSync: isUnsynced ? "no" : undefined }
  const config = isEnsemble(layout)
    ? { servers: voters.length, zookeeper: { profile: profiles?.zookeeper, ...zookeeper } }
    : { zookeeper: { servers: voters.length, ...zookeeper } }
  const ofRelease =
    isEnsemble(layout) || profiles?.zookeeper === undefined
      ? []
      : ["ZooKeeper has the rules of its latest release. For those of yours, check its servers alone."]
  return { config, notes: [...notes, ...ofRelease], doubts }
}

/** Each failure of a broker, with the event that an incident must add to fail the controller of the same node. */
const combinedFailures = [
  { ofBroker: /^lose-disk$/, ofController: /^lose-controller-disk$/, example: ["lose-disk", "lose-controller-disk"] },
  {
    ofBroker: /^(crash|stop|isolate|remove-broker)$/,
    ofController: /-controller$/,
    example: ["crash", "crash-controller"],
  },
]

/**
 * The model's controllers are processes of their own. That matters once the brokers that fail would take the quorum
 * with them.
 */
function describeCombined(layout: ClusterLayout, events: ClusterUse["events"]): Omit<ConfigPart, "config"> {
  const voters = votersOf(layout)
  const combined = voters.filter(({ kind }) => kind === "broker")
  if (combined.length === 0) return { notes: [], doubts: [] }
  const subjects = (name: RegExp): ReadonlySet<string | undefined> =>
    new Set(events?.flatMap((words) => (name.test(words[0]) ? words[1] : [])))
  const controllers = subjects(/^((crash|isolate)-controller|lose-controller-(disk|tail))$/)
  const failures = combinedFailures.map(({ ofBroker, ofController, example }) => {
    const [brokers, paired] = [subjects(ofBroker), subjects(ofController)]
    const apart = combined.filter(
      ({ id, seat }) => (brokers.has(String(id)) || brokers.has("leader")) && !paired.has(String(seat)),
    )
    return { apart: apart.slice(0, brokers.size), example }
  })
  const apart = new Set(failures.flatMap((one) => one.apart))
  const { apart: [first] = [], example = [] } = failures.find((one) => one.apart.length > 0) ?? {}
  const losesQuorum = first !== undefined && 2 * (apart.size + controllers.size) >= voters.length
  return {
    notes: ["The model runs the broker and the controller of a combined node as two processes, which fail separately."],
    doubts:
      losesQuorum && brokersOf(layout).length > 1
        ? [
            `the brokers that fail are controllers too, so the real quorum may be lost. List both events, such as [${example[0]} ${first.id}, ${example[1]} ${first.seat}]`,
          ]
        : [],
  }
}
