/** Whether a text is a value of a setting, and what is expected if not. */
interface Values {
  readonly expected: string
  /** The number of Kafka's `ConfigType`. */
  readonly type: number
  has(text: string): boolean
}

const whole = (least: number, most = 2 ** 31 - 1): Values => ({
  expected: `a whole number from ${least}${most < 2 ** 31 ? ` to ${most}` : " on"}`,
  type: most < 2 ** 31 ? 3 : 5,
  has: (text) => /^-?\d+$/.test(text) && Number(text) >= least && Number(text) <= most,
})
const long = (least: number): Values => whole(least, 2 ** 63)
const matching = (expected: string, type: number, pattern: RegExp): Values => ({
  expected,
  type,
  has: (text) => pattern.test(text),
})
const among = (...names: string[]): Values => ({
  expected: `one of ${names.join(", ")}`,
  type: 2,
  has: (text) => names.includes(text),
})
const flag = matching("true or false", 1, /^(true|false)$/i)
const replicas = matching("a list of PARTITION:BROKER, or *", 7, /^[\d:,* ]*$/)
const longMax = "9223372036854775807"

/** The settings of a broker that have an effect, with their defaults on three brokers. docs/reference/serve.md says which differ from Kafka's. */
export const brokerSettings = {
  "auto.create.topics.enable": ["true", flag],
  "num.partitions": ["1", whole(1)],
  "default.replication.factor": ["3", whole(1)],
  "min.insync.replicas": ["2", whole(1)],
  "unclean.leader.election.enable": ["false", flag],
  "message.max.bytes": ["1048588", whole(0)],
  "log.message.timestamp.type": ["CreateTime", among("CreateTime", "LogAppendTime")],
  "broker.session.timeout.ms": ["0", whole(0)],
  "replica.lag.time.max.ms": ["2000", whole(0)],
  "group.initial.rebalance.delay.ms": ["0", whole(0)],
  "group.min.session.timeout.ms": ["6000", whole(0)],
  "group.max.session.timeout.ms": ["1800000", whole(0)],
  "group.consumer.session.timeout.ms": ["45000", whole(1)],
  "group.consumer.heartbeat.interval.ms": ["500", whole(1)],
  "transaction.max.timeout.ms": ["900000", whole(1)],
  "max.connections": ["1000", whole(1)],
} as const

export type BrokerSetting = keyof typeof brokerSettings
export type BrokerSettings = Readonly<Record<BrokerSetting, string>>

type TopicSetting = readonly [fallback: string, values: Values, ofBroker?: BrokerSetting]

const like = (name: BrokerSetting): TopicSetting => [brokerSettings[name][0], brokerSettings[name][1], name]

/** Kafka's settings of a topic. Those after `cleanup.policy` are only stored and described. */
export const topicSettings: ReadonlyMap<string, TopicSetting> = new Map(
  Object.entries<TopicSetting>({
    "min.insync.replicas": like("min.insync.replicas"),
    "unclean.leader.election.enable": like("unclean.leader.election.enable"),
    "max.message.bytes": like("message.max.bytes"),
    "message.timestamp.type": like("log.message.timestamp.type"),
    "message.timestamp.after.max.ms": ["3600000", long(0)],
    "message.timestamp.before.max.ms": [longMax, long(0)],
    "cleanup.policy": ["delete", matching("compact, delete, or both", 7, /^(?:(?:compact|delete) *(?:, *|$)){0,2}$/)],
    "compression.type": ["producer", among("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd")],
    "compression.gzip.level": ["-1", whole(-1, 9)],
    "compression.lz4.level": ["9", whole(1, 17)],
    "compression.zstd.level": ["3", whole(-131072, 22)],
    "delete.retention.ms": ["86400000", long(0)],
    "file.delete.delay.ms": ["60000", long(0)],
    "flush.messages": [longMax, long(1)],
    "flush.ms": [longMax, long(0)],
    "follower.replication.throttled.replicas": ["", replicas],
    "index.interval.bytes": ["4096", whole(0)],
    "leader.replication.throttled.replicas": ["", replicas],
    "local.retention.bytes": ["-2", long(-2)],
    "local.retention.ms": ["-2", long(-2)],
    "max.compaction.lag.ms": [longMax, long(1)],
    "min.cleanable.dirty.ratio": ["0.5", matching("a number from 0 to 1", 6, /^(0|0?\.\d+|1(\.0*)?)$/)],
    "min.compaction.lag.ms": ["0", long(0)],
    preallocate: ["false", flag],
    "remote.storage.enable": ["false", matching("false", 1, /^false$/i)],
    "retention.bytes": ["-1", long(-1)],
    "retention.ms": ["604800000", long(-1)],
    "segment.bytes": ["1073741824", whole(14)],
    "segment.index.bytes": ["10485760", whole(4)],
    "segment.jitter.ms": ["0", long(0)],
    "segment.ms": ["604800000", long(1)],
  }),
)

/** The settings that a topic has of its own. */
export type OwnSettings = ReadonlyMap<string, string | null>

export function settingOf(broker: BrokerSettings, own: OwnSettings | undefined, name: string): string {
  const [fallback = "", , ofBroker] = topicSettings.get(name) ?? []
  return own?.get(name)?.trim() ?? (ofBroker ? broker[ofBroker] : fallback)
}

export const isTrue = (text: string): boolean => text.toLowerCase() === "true"

const valueLengthMax = 4096

export function mistakeInSettings(own: OwnSettings): string | undefined {
  for (const [name, value] of own) {
    const values = topicSettings.get(name)?.[1]
    if (values === undefined) return `Unknown topic config name: ${name}`
    if (value === null || value.length > valueLengthMax || !values.has(value.trim()))
      return `${name}: expected ${values.expected}, found ${value}`
  }
  return undefined
}
