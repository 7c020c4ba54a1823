// What Kafka demands of a server's ids, its quorum and pairs of its settings, from `KafkaConfig.validateValues`.
// Each rule returns the setting that it rejects, or a falsy value. `expected` is put into the sentence "expected … for
// NAME", so some of these texts end in a comma. `server.number` is NaN for a setting that the release lacks, so every
// comparison with it is false, and the rule passes.

import type { StartupRule, StartupSettings } from "./startup-settings.ts"

const idOf = (server: StartupSettings): string | undefined => server.stated("node.id") ?? server.stated("broker.id")

/**
 * Builds the rule that the setting `low` is at most `high`, or less than it with a `gap` of 1. One of the two may have
 * its default, so the rejection names the one that is stated.
 */
const atMost =
  (low: string, high: string, applies: (server: StartupSettings) => boolean = () => true, gap = 0): StartupRule =>
  (server) => {
    if (!applies(server) || !(server.number(low) + gap > server.number(high))) return undefined
    return server.stated(high) === undefined
      ? { name: low, expected: `at most ${server.number(high) - gap}, because of ${high},` }
      : { name: high, expected: `at least ${server.number(low) + gap}, because of ${low},` }
  }

/** Only the finest unit that is set counts. */
const finest = (server: StartupSettings, prefix: string): string | undefined =>
  ["ms", "minutes", "hours"].map((unit) => `${prefix}.${unit}`).find((name) => server.stated(name) !== undefined)

const atLeast =
  (prefix: string, least: number): StartupRule =>
  (server) => {
    const name = finest(server, prefix)
    return name !== undefined && server.number(name) < least && { name, expected: `at least ${least}` }
  }

const isMigrating = (server: StartupSettings): boolean =>
  server.stated("zookeeper.metadata.migration.enable")?.toLowerCase() === "true"

const megabyte = 2 ** 20

const ofAllServers: readonly StartupRule[] = [
  (server) => {
    const [node, broker] = [server.stated("node.id"), server.stated("broker.id")]
    const differs = node !== undefined && broker !== undefined && Number(node) !== Number(broker)
    return differs && !server.isBefore("3.1") && { name: "broker.id", expected: `${node}, which is node.id,` }
  },
  atLeast("log.roll", 1),
  atLeast("log.roll.jitter", 0),
  (server) => {
    // Any negative time means no limit.
    const name = finest(server, "log.retention")
    return name !== undefined && server.number(name) === 0 && { name, expected: "at least 1, or -1 for no limit," }
  },
  (server) => {
    const least = (megabyte + 1) * server.number("log.cleaner.threads")
    if (least === 0) return { name: "log.cleaner.threads", expected: "at least 1" }
    const expected = `at least ${least}, which is over 1 MB for each of log.cleaner.threads,`
    return (
      server.number("log.cleaner.dedupe.buffer.size") < least && { name: "log.cleaner.dedupe.buffer.size", expected }
    )
  },
  atMost("offsets.commit.required.acks", "offsets.topic.replication.factor"),
  ...(
    [
      ["offsets.commit.required.acks", "-1 or more", (value) => value < -1],
      ["share.coordinator.snapshot.update.records.per.snapshot", "at most 500", (value) => value > 500],
      ["remote.log.manager.copier.thread.pool.size", "at least 1", (value) => value === 0],
      ["remote.log.manager.expiration.thread.pool.size", "at least 1", (value) => value === 0],
    ] satisfies readonly [string, string, (value: number) => boolean][]
  ).map(
    ([name, expected, isWrong]): StartupRule =>
      (server) =>
        isWrong(server.number(name)) && { name, expected },
  ),
  atMost("replica.fetch.wait.max.ms", "replica.socket.timeout.ms"),
  atMost("replica.fetch.wait.max.ms", "replica.lag.time.max.ms"),
  atMost(
    "socket.request.max.bytes",
    "queued.max.request.bytes",
    (server) => server.number("queued.max.request.bytes") > 0,
  ),
  atMost(
    "connection.failed.authentication.delay.ms",
    "connections.max.idle.ms",
    (server) => server.number("connections.max.idle.ms") >= 0 && !server.isBefore("2.1"),
    1,
  ),
  (server) =>
    server.number("max.connections.per.ip") === 0 &&
    server.stated("max.connections.per.ip.overrides") === undefined && {
      name: "max.connections.per.ip",
      expected: "at least 1, unless max.connections.per.ip.overrides is set,",
    },
]

/** `GroupCoordinatorConfig` and `ShareGroupConfig`: a setting of groups lies between its limits, as far as a release has them. */
const ofGroups: readonly StartupRule[] = ["consumer", "share", "streams"].flatMap((kind) => {
  const applies = (server: StartupSettings): boolean => !server.isBefore("3.7")
  const named = (rest: string): string => `group.${kind}.${rest}`
  const limited = [
    ...["heartbeat.interval.ms", "session.timeout.ms", "assignment.interval.ms", "task.offset.interval.ms"],
    ...[
      "delivery.count.limit",
      "partition.max.record.locks",
      "record.lock.duration.ms",
      "num.standby.replicas",
      "num.warmup.replicas",
    ],
  ]
  return [
    ...limited.flatMap((rest) => [
      atMost(named(`min.${rest}`), named(rest), applies),
      atMost(named(rest), named(`max.${rest.replace("num.", "")}`), applies),
    ]),
    atMost(named("heartbeat.interval.ms"), named("session.timeout.ms"), (server) => !server.isBefore("4.0"), 1),
    atMost(named("max.size"), named("max.share.sessions")),
  ]
})

/** The ids of `CompressionType`. */
const ofCodecs = ["offsets.topic.compression.codec", "share.coordinator.state.topic.compression.codec"].map(
  (name): StartupRule =>
    (server) =>
      (server.number(name) < 0 || server.number(name) > 4) && { name, expected: "0 to 4" },
)

const ofKraft: readonly StartupRule[] = [
  (server) => !(Number(idOf(server)) >= 0) && { name: "node.id", expected: "a number of its own, from 0 on," },
  (server) => {
    const bootstrap = server.isBefore("3.9") ? undefined : server.stated("controller.quorum.bootstrap.servers")
    return (
      (server.stated("controller.quorum.voters") ?? bootstrap) === undefined && {
        name: "controller.quorum.voters",
        expected: `a list of id@host:port${server.isBefore("3.9") ? "" : ", or controller.quorum.bootstrap.servers,"}`,
      }
    )
  },
  (server) =>
    !server.isBefore("3.4") &&
    server.isBefore("4.0") &&
    isMigrating(server) &&
    server.stated("zookeeper.connect") === undefined && {
      name: "zookeeper.connect",
      expected: "a list of host:port during a migration",
    },
  (server) =>
    server.isBefore("4.0") &&
    server.stated("control.plane.listener.name") !== undefined && {
      name: "control.plane.listener.name",
      expected: "no value with KRaft",
    },
  (server) =>
    !server.isController &&
    !server.isBefore("4.2") &&
    server.stated("controller.quorum.auto.join.enable")?.toLowerCase() === "true" && {
      name: "controller.quorum.auto.join.enable",
      expected: "false without the controller role",
    },
]

const ofZooKeeperMode: readonly StartupRule[] = [
  (server) => {
    const quorum = () =>
      server.stated("controller.quorum.voters") ?? server.stated("controller.quorum.bootstrap.servers")
    const given = {
      "broker.id": () => idOf(server),
      "controller.quorum.voters": quorum,
      "controller.listener.names": () => server.stated("controller.listener.names"),
    }
    const name =
      isMigrating(server) &&
      !server.isBefore("3.4") &&
      Object.entries(given).find(([, read]) => read() === undefined)?.[0]
    return name ? { name, expected: "a value during a migration" } : undefined
  },
  // This asks for `zookeeper.connect`, because missing roles alone prove nothing: an operator may supply them.
  (server) =>
    !server.isBefore("4.0") &&
    server.stated("zookeeper.connect") !== undefined && {
      name: "process.roles",
      expected: "broker, controller or both, as Kafka 4 has no ZooKeeper,",
    },
  (server) =>
    server.stated("zookeeper.connect") === undefined && { name: "zookeeper.connect", expected: "a list of host:port" },
  (server) => {
    const id = Number(idOf(server) ?? -1)
    if (server.text("broker.id.generation.enable")?.toLowerCase() === "false")
      return id < 0 && { name: "broker.id", expected: "a number from 0 on" }
    const limit = server.number("reserved.broker.max.id")
    return (id > limit || id < -1) && { name: "broker.id", expected: `-1 to ${limit} (reserved.broker.max.id)` }
  },
  (server) =>
    !server.isBefore("3.1") &&
    !isMigrating(server) &&
    server.stated("controller.listener.names") !== undefined && {
      name: "controller.listener.names",
      expected: "no value without process.roles",
    },
]

export const listValueRules = (server: StartupSettings): readonly StartupRule[] => [
  ...(server.isKraft ? ofKraft : ofZooKeeperMode),
  ...ofAllServers,
  ...ofGroups,
  ...ofCodecs,
]
