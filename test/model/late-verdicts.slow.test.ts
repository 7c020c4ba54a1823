import { readdirSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { orders, smallConfig } from "../../properties/mutants/small-clusters.ts"
import { systems } from "../../properties/systems.ts"
import { noKraftBudgets } from "../../src/model/kraft/index.ts"
import { fileIn, quorate, toyDemonstration, toyRoot } from "../helpers/toy-io.ts"

/** The exit code and all output of a command, on one line. */
function run(root: string, ...argv: readonly string[]): string {
  const { code, out, err } = quorate(root, argv, {}, toyDemonstration, systems)
  return `exit ${code} ${out} ${err}`.replaceAll(/\s+|<br\/>/g, " ")
}

function check(model: string, config: object, properties: readonly string[], ...options: readonly string[]): string {
  const root = toyRoot()
  const scenario = { model, about: "Late messages", config, properties, run: { engine: "exhaustive" } }
  return run(root, "check", fileIn(root, "late.yaml", JSON.stringify(scenario)), ...options)
}

const kafka = { brokers: 2, clients: 1, consumer: "idle", topics: orders(2, 1) }
const prompt = ["clients", "control", "fetches", "checkpoints"]
const cluster = (budgets: Record<string, number>, more: object = {}): object =>
  smallConfig(2, 1, budgets, { kafka, prompt: [...prompt, "zookeeper"], late: 1, ...more })
const kraft = (budgets: Record<string, number>, more: object = {}): object => ({
  kafka,
  prompt,
  late: 1,
  start: "settled",
  budgets: { ...noKraftBudgets, ...budgets },
  ...more,
})

describe.each([
  ["cluster", cluster],
  ["kraft", kraft],
])("%s", (model, config) => {
  test("late messages arrive in every fair run, also while faults stay", () => {
    const properties = ["cluster-heals", "partitions-are-led", "writes-go-on", "reads-go-on"]
    expect(
      check(
        model,
        config(
          { preferredElections: 1 },
          { start: "restarted", kafka: { ...kafka, topics: { orders: { ...orders(2, 1).orders, startIndex: 0 } } } },
        ),
        properties,
      ),
    ).toMatch(/^exit 0 . holds/)
  })

  test.each([
    [{ prompt: ["clients"] }, "any 1 of the 4 prompt channels (clients) can become late"],
    [{ prompt: ["clients"], late: 4 }, "The verdict means the same as without `prompt`"],
    [{ prompt: [] }, "late: 1 changes nothing"],
  ])("`check` says what a verdict means with %j", (more, note) => {
    expect(check(model, config({}, more), ["replicas-agree"])).toContain(note)
  })

  test.each([-1, 1.5, "all"])("`late: %s` is refused", (late) => {
    expect(check(model, config({}, { late }), ["replicas-agree"])).toMatch(/^exit 65 .*late: expected/)
  })
})

test("a trace with a late channel replays, and its diagram names the channel", () => {
  const root = toyRoot()
  const found = join(root, "found")
  const wrong = cluster(
    { brokerCrashes: 1 },
    { kafka: { brokers: 3, clients: 0, topics: orders(2, 1), bounceDetection: "off" } },
  )
  const says = "the session channel from broker 1 to ZooKeeper 1 becomes late"
  expect(check("cluster", wrong, ["cluster-heals"], "--trace-dir", found)).toMatch(/^exit 1 /)
  expect(run(root, "replay", join(found, readdirSync(found)[0] ?? ""), "--mermaid")).toContain(says)
})

test("a late action is named too", () => {
  const config = kraft({})
  const system = systems.find(({ name }) => name === "kraft")
  const model = system?.model(system.config.parse(config))
  const step = { action: "DelayChannel", choice: { action: "ReadMetadata" } }
  expect(model?.story?.happenings(model.initial, model.initial, step, {})).toEqual([
    { who: "the action ReadMetadata", does: "becomes late" },
  ])
})

describe("a step with many deliveries raises no false alarm", () => {
  const more = { late: 0, kafka: { ...kafka, brokers: 3, clients: 0 } }

  test("if it ends a shutdown, and the broker joins the ISR again", () => {
    const config = cluster({ controlledShutdowns: 1 }, more)
    expect(check("cluster", config, ["stopping-brokers-stay-out-of-isrs"])).toMatch(/^exit 0 . holds/)
  })

  test("if a new controller takes over a shutdown", () => {
    const config = kraft({ controlledShutdowns: 1, brokerCrashes: 1, controllerFailovers: 1 }, more)
    expect(check("kraft", config, ["brokers-wait-for-no-later-metadata"])).toMatch(/^exit 0 . holds/)
  })
})
