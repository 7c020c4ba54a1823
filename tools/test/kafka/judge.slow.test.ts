import { expect, test } from "vitest"
import { historyOf } from "../../../src/index.ts"
import { checkResponses } from "../../../src/oracle/history/judge-history.ts"
import { newRandom } from "../../../src/support/seeded-random.ts"
import { KafkaRecorder } from "../../../test/helpers/generated/kafka-recorder.ts"
import { generateCalls } from "../../strict/core/cases.ts"
import { checkResponse, type ExchangeSteps } from "../../strict/core/exchange.ts"
import { collectCommands, type StrictCommand } from "../../strict/core/feature.ts"
import type { ExchangeFields } from "../../strict/core/pattern.ts"
import { simulate } from "../../strict/core/simulate.ts"
import { kafkaModel } from "../../strict/kafka/index.ts"
import { read } from "../../strict/kafka/logs/reading.ts"
import type { KafkaCapabilities, StrictKafkaState } from "../../strict/kafka/state.ts"
import { hasOpenTransaction } from "../../strict/kafka/state.ts"
import { apis } from "../../wire/kafka/messages.ts"

type Commands = ReadonlyMap<string, StrictCommand<StrictKafkaState>>

const offer: KafkaCapabilities = {
  brokers: 3,
  versions: Object.fromEntries(Object.entries(apis).map(([api, { versions }]) => [api, versions])),
  levels: { "transaction.version": 2, "group.version": 1, "metadata.version": 30 },
}

const all = collectCommands(kafkaModel.features)

const suites = kafkaModel.features.map(({ name, rules, commands, uses = [] }) => ({
  name,
  rules: Object.keys(rules),
  commands: new Map([...all].filter(([command]) => command in commands || uses.includes(command))),
}))

function* run(commands: Commands, seed: number, recorder: KafkaRecorder): ExchangeSteps {
  const state = yield* kafkaModel.begin(offer)
  for (const call of generateCalls(commands, seed))
    yield* (commands.get(call.command) as StrictCommand<StrictKafkaState>).perform(state, call)
  recorder.isFinal = !hasOpenTransaction(state)
  for (const partition of state.partitions ?? [])
    for (const isolation of ["read_uncommitted", "read_committed"] as const)
      yield* read(partition, partition.start, isolation)
}

/** A random run in which each request gets one of its right responses. `simulate` throws if there is none. */
function imagined(commands: Commands, seed: number): { lines: readonly ExchangeFields[]; checked: readonly string[] } {
  const recorder = new KafkaRecorder()
  const checked: string[] = []
  for (const one of simulate(run(commands, seed, recorder), newRandom(seed).below)) {
    recorder.add(one)
    checked.push(...checkResponse(one.exchange, one.answer).map(({ expectation: [rule] }) => rule.name))
  }
  return { lines: recorder.lines, checked }
}

function outcomeOf(lines: readonly ExchangeFields[]): string {
  const { verdict, violation } = checkResponses(historyOf(JSON.parse(JSON.stringify(lines))))
  return violation?.property ?? verdict
}

const seeds = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at + 1)

test.each([...suites, { name: "all features", commands: all }])(
  "$name: the judge allows all that the strict model allows",
  ({ commands }) => {
    for (const seed of seeds(48)) expect(outcomeOf(imagined(commands, seed).lines), `seed ${seed}`).toBe("passed")
  },
)

test("20 runs of each feature check every rule", () => {
  const checked = new Set(
    suites.flatMap(({ commands }) => seeds(20).flatMap((seed) => imagined(commands, seed).checked)),
  )
  expect(suites.flatMap(({ rules }) => rules).filter((rule) => !checked.has(rule))).toEqual([])
})

test("each command has one feature, and each that a feature uses exists", () => {
  expect(kafkaModel.features.flatMap(({ commands }) => Object.keys(commands))).toEqual([...all.keys()])
  expect(kafkaModel.features.flatMap(({ uses = [] }) => uses).filter((name) => !all.has(name))).toEqual([])
})

test.each<[property: string, feature: string, alter: (line: ExchangeFields) => ExchangeFields | false]>([
  ["only-committed-is-visible", "transactions", (line) => line.f === "commit" && { ...line, f: "abort" }],
  ["acknowledged-records-survive", "produce", (line) => Array.isArray(line.records) && { ...line, records: [] }],
  [
    "records-appear-once",
    "idempotence",
    (line) => line.error === "DUPLICATE_SEQUENCE_NUMBER" && { ...line, type: "ok", error: undefined, offset: 999 },
  ],
  [
    "committed-offsets-were-sent",
    "transactions-kip-890",
    (line) => line.f === "send-offsets" && { ...line, offset: 999 },
  ],
])("the judge finds %s broken in an altered history of %s", (property, feature, alter) => {
  const { commands } = suites.find(({ name }) => name === feature) as (typeof suites)[number]
  const isRefused = (seed: number): boolean =>
    outcomeOf(imagined(commands, seed).lines.map((line) => alter(line) || line)) === property
  expect(seeds(10).some(isRefused)).toBe(true)
})
