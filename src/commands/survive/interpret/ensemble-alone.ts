import { QuorateError } from "../../../support/errors.ts"
import { modelledMost, noReplicas } from "../cluster.ts"
import type { Layout } from "../layout.ts"
import { controllersOf } from "./addresses.ts"
import { ensembleFrom, plainEnsemble } from "./ensemble.ts"
import type { Findings } from "./findings.ts"
import type { Given } from "./given.ts"
import type { Parts } from "./parts.ts"
import { inRacks } from "./racks.ts"
import { rackOf, rolesOf, settingOf } from "./values.ts"
import { profilesFrom } from "./versions.ts"

const kafkaOptions = ["replicationFactor", "minInsyncReplicas", "uncleanElection", "controllers", "kafka"] as const

const asksForKafka = (given: Given): boolean => kafkaOptions.some((name) => given[name] !== undefined)

/** Whether to judge ZooKeeper without Kafka: neither the input nor an option mentions Kafka, or `--brokers 0` leaves it out. */
export function isEnsembleAlone({ kafka, topics, observed, defaults, ensembles }: Parts, given: Given): boolean {
  if (given.brokers !== undefined) return given.brokers === 0
  return (
    ensembles.length > 0 &&
    !asksForKafka(given) &&
    [kafka, topics, observed, defaults].every(({ length }) => length === 0)
  )
}

/** An ensemble as a cluster without brokers or topics. */
export function ensembleLayout(parts: Parts, given: Given, findings: Findings): Layout {
  if (
    asksForKafka(given) ||
    parts.kraft ||
    parts.kafka.some((one) => rolesOf(one).isController || controllersOf(one).length > 0)
  )
    throw new QuorateError(
      "USAGE",
      "--brokers 0: expected a ZooKeeper ensemble alone, found KRaft or an option that needs brokers",
    )
  const count = given.zookeeper ?? findings.lean(["voters"], { best: modelledMost, worst: 1 })
  const stated = count === undefined ? ensembleFrom(parts, parts.kafka, findings) : plainEnsemble(count)
  if (stated === undefined)
    findings.guess("voters", "the input does not show the ensemble. Add a zoo.cfg, or --zookeeper N")
  const { metadata, servers, observers = [] } = stated ?? plainEnsemble(3)
  const processes = parts.ensembles.flat()
  const unsynced = processes.map((one) => settingOf(one, "forceSync")).find((one) => one?.value === "no")
  if (unsynced !== undefined)
    findings.note(
      unsynced,
      "with forceSync=no, a power failure can lose acknowledged writes. The table is for process crashes",
    )
  // A different number of servers has the same kind of storage.
  const storage = count !== undefined && { isEphemeral: processes.some(({ ephemeral }) => ephemeral) }
  const all = [...servers, ...observers].map((server) => ({ ...server, ...storage }))
  return {
    servers: inRacks(all, processes.map(rackOf).find(Boolean), { racks: given.racks }, findings),
    metadata,
    profiles: profilesFrom({ ...parts, kafka: [], release: undefined }, given, metadata, findings),
    isRackAware: false,
    topics: [],
    offsets: { name: null, ...noReplicas },
    transactions: null,
    usesTransactions: false,
  }
}
