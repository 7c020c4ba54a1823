import { expect, test } from "vitest"
import { historyOf } from "../../../src/index.ts"
import { checkResponses } from "../../../src/oracle/history/judge-history.ts"
import { generateAllowedHistory } from "../../../test/helpers/generated/imagined-zookeeper.ts"
import { collectCommands } from "../../strict/core/feature.ts"
import type { ExchangeFields } from "../../strict/core/pattern.ts"
import { zooKeeperModel } from "../../strict/zookeeper/index.ts"

/** A history cannot show these. */
const unknown = ["watchPersistently", "watchRecursively", "createBadPath"]

const known = [...collectCommands(zooKeeperModel.features)].filter(([name]) => !unknown.includes(name))

const suites = [
  ...zooKeeperModel.features.map(({ name, commands, uses = [] }) => ({
    name,
    commands: new Map(known.filter(([command]) => command in commands || uses.includes(command))),
  })),
  { name: "all features", commands: new Map(known) },
]

const verdictOf = (lines: readonly ExchangeFields[]): string =>
  checkResponses(historyOf(JSON.parse(JSON.stringify(lines)))).verdict

test.each(suites)("$name: the judge allows all that the strict model allows", ({ commands }) => {
  for (let seed = 1; seed <= 30; seed += 1)
    expect(verdictOf(generateAllowedHistory(commands, seed)), `seed ${seed}`).toBe("passed")
})

test.each<[string, (line: ExchangeFields) => ExchangeFields | false]>([
  ["value", (line) => line.type === "ok" && typeof line.value === "string" && { ...line, value: "never written" }],
  ["version", (line) => line.stat !== undefined && { ...line, stat: { version: 99 } }],
  ["event", (line) => line.f === "watch" && { ...line, path: "/never-watched" }],
])("the judge refuses such a history with one wrong %s", (_, alter) => {
  let lines: readonly ExchangeFields[] = []
  for (let seed = 1; seed <= 50 && !lines.some(alter); seed += 1) lines = generateAllowedHistory(new Map(known), seed)
  const at = lines.findIndex(alter)
  expect(at).toBeGreaterThan(0)
  expect(verdictOf(lines.with(at, alter(lines[at] as ExchangeFields) as ExchangeFields))).toBe("violated")
})
