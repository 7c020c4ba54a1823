import { join } from "node:path"
import { packageRoot } from "../../src/support/package-root.ts"
import type { ChaosOptions } from "../../tools/chaos/options/types.ts"
import type { ApplicationProperty, FaultRun } from "../../tools/chaos/types.ts"
import { installProgram } from "../clients/install.ts"

/** A published bug of a client library. */
export interface ClientBug {
  readonly library: string
  readonly versions: readonly [faulty: string, fixed: string]
  /** A file in `clients`, and its arguments. */
  readonly program: string
  readonly options: ChaosOptions
  /** What the property, the timeline and the output of a failure must show to count as this bug. */
  readonly sign: RegExp
}

const reads = (...properties: ApplicationProperty[]): ChaosOptions => ({ input: "orders", properties })
const writes = (...properties: ApplicationProperty[]): ChaosOptions => ({ output: "orders", properties })
const bug = (
  library: string,
  versions: ClientBug["versions"],
  program: string,
  options: ChaosOptions,
  sign: RegExp,
): ClientBug => ({ library, versions, program, options, sign })

/** By the project and the number of the issue or fix. */
export const clientBugs: Readonly<Record<string, ClientBug>> = {
  "kafkajs-1466": bug(
    "kafkajs",
    ["2.2.3", "2.2.4"],
    "kafkajs-consumer.mjs",
    reads(),
    /^catches-up.*gave up: .*generation/s,
  ),
  "kafkajs-1304": bug(
    "kafkajs",
    ["1.16.0", "2.0.0"],
    "kafkajs-consumer.mjs",
    reads(),
    /^catches-up.*gave up: .*onnection/s,
  ),
  "platformatic-250": bug(
    "@platformatic/kafka",
    ["1.27.0", "1.31.0"],
    "platformatic.mjs",
    reads(),
    /^catches-up.*gave up: .*FENCED_LEADER_EPOCH/s,
  ),
  "platformatic-196": bug(
    "@platformatic/kafka",
    ["1.22.0", "1.27.0"],
    "platformatic.mjs",
    reads("commits-catch-up"),
    /^commits-catch-up/,
  ),
  "librdkafka-4433": bug(
    "confluent-kafka",
    ["2.2.0", "2.3.0"],
    "librdkafka.py",
    reads(),
    /^catches-up.*OffsetForLeaderEpoch[^\n]*\(\d\d+ times/s,
  ),
  "librdkafka-4059": bug(
    "confluent-kafka",
    ["2.8.0", "2.10.0"],
    "librdkafka.py",
    reads("clean-rebalance"),
    /^clean-rebalance.*ILLEGAL_GENERATION.*partitions lost/s,
  ),
  "kafka-python-2628": bug(
    "kafka-python",
    ["2.2.8", "2.2.9"],
    "kafka-python.py",
    reads("never-crashes"),
    /AssertionError: the position was reset/,
  ),
  "kafka-python-2554": bug(
    "kafka-python",
    ["2.1.1", "2.1.2"],
    "kafka-python.py",
    reads("never-crashes"),
    /_LEADER_EPOCH.*AttributeError/s,
  ),
  "aiokafka-1134": bug(
    "aiokafka",
    ["0.12.0", "0.13.0"],
    "aiokafka.py",
    { ...reads(), output: "invoices" },
    /^catches-up.*stays down/s,
  ),
  "sarama-3362": bug(
    "github.com/IBM/sarama",
    ["v1.46.2", "v1.46.3"],
    "sarama.go idempotent",
    writes("never-crashes"),
    /^never-crashes(?!.*(TOO_LARGE|lost|closes|crashes|reached|controlled shutdown)).*NOT_(LEADER|ENOUGH).*sequence/s,
  ),
  "sarama-2182": bug(
    "github.com/Shopify/sarama",
    ["v1.32.0", "v1.33.0"],
    "sarama.go",
    writes(),
    /^only-what-was-sent.*the value null/s,
  ),
  "kafka-go-1022": bug(
    "github.com/segmentio/kafka-go",
    ["v0.4.36", "v0.4.38"],
    "kafka-go.go",
    reads("commits-catch-up"),
    /^commits-catch-up.*OffsetCommit from/s,
  ),
  "franz-go-1217": bug(
    "github.com/twmb/franz-go",
    ["v1.20.6", "v1.20.7"],
    "franz-producer.go",
    writes(),
    /^nothing-lost.*(TIMED_OUT|AFTER_APPEND)/s,
  ),
  "KAFKA-13563": bug(
    "kafka-clients",
    ["3.1.0", "3.1.1"],
    "Assigned.java",
    { ...reads("commits-catch-up"), parallel: 3 },
    /^commits-catch-up/,
  ),
}

/** These old releases have compiled parts, and no wheels for the newest Python. */
const needsOldPython = /^confluent-kafka 2\.([238]|10)\.|^aiokafka 0\.1[23]\./

export function installClientProgram(
  { library: name, program }: Pick<ClientBug, "library" | "program">,
  version: string,
): readonly string[] {
  const [file = "", ...args] = program.split(" ")
  const library = { name, version, ...(needsOldPython.test(`${name} ${version}`) && { python: "python3.11" }) }
  return [...installProgram(library, join(packageRoot, "conformance/chaos/clients", file)), ...args]
}

export const showsBug = ({ sign }: ClientBug, { failure }: Pick<FaultRun, "failure">): boolean =>
  failure !== undefined && sign.test([failure.property, ...failure.timeline, ...failure.output].join("\n"))
