import { groupedBy } from "../../support/collections.ts"
import { columns } from "../../support/columns.ts"
import { wrapped } from "../../support/text.ts"
import { type Io, paintFor } from "../io.ts"

/** The scenarios to try first. Their own `about` is too long for one line. */
const mainScenarios = [
  ["default", "Kafka with ZooKeeper, under every fault type"],
  ["kraft", "Kafka with KRaft, under every fault type"],
  ["ensemble", "ZooKeeper alone, under every fault type"],
  ["transactions", "transactional producers and their coordinator"],
  ["consumer-groups", "rebalances and offset commits, classic and KIP-848"],
  ["compaction", "tombstones, transaction markers and retention"],
  ["smallest", "an exhaustive search of a two-broker cluster"],
  ["kip-101", "a counterexample: how Kafka lost records before 0.11"],
] as const

/** What `list` prints without options: the scenarios, the models and the next commands, on one screen. */
export function overviewLines(scenarios: readonly string[], models: readonly string[], io: Io): readonly string[] {
  const { strong } = paintFor(io)
  const main = mainScenarios.filter(([name]) => scenarios.includes(name))
  const others = scenarios.filter((name) => !main.some(([one]) => one === name))
  return [
    strong("Scenarios"),
    ...columns(main.map(([name, about]) => [`  ${name}`, about])),
    ...(others.length === 0 ? [] : wrapped(`More: ${byFolder(others)}`, io.width, "  ", "    ")),
    "",
    strong("Models"),
    ...wrapped(byFolder(models), io.width, "  "),
    "",
    ...columns([
      [`${io.program} check SCENARIO`, "run a scenario"],
      [`${io.program} list MODEL`, "its properties, budgets and actions"],
      [`${io.program} list --verbose`, "describe every scenario and model"],
    ]),
  ]
}

/** Writes a shared prefix once: `published/{kraft, zab}`. */
const byFolder = (names: readonly string[]): string =>
  [...groupedBy(names, (name) => name.slice(0, name.lastIndexOf("/") + 1))]
    .flatMap(([folder, group]) =>
      folder === "" || group.length === 1
        ? group
        : [`${folder}{${group.map((name) => name.slice(folder.length)).join(", ")}}`],
    )
    .join(", ")
