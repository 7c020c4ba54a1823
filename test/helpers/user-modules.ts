import { dirname, join } from "node:path"
import { temporaryFile } from "./temporary-file.ts"
import { fileIn } from "./toy-io.ts"

const smallScenario = `
model: kraft
about: One partition, one record, one crash
otherBudgets: 0
config:
  kraft: { grain: log }
  kafka:
    { acks: all, consumer: idle, producer: givesUp, produceRequests: 1, autoLeaderRebalance: false,
      topics: { orders: { replicationFactor: 3, minInsyncReplicas: 2 } } }
  start: settled
  prompt: [clients, control, checkpoints]
  budgets: { records: 1, brokerCrashes: 1 }
properties: [in-sync-replicas-hold-acknowledged-records]
run: { runs: 48 }`

export const modules = {
  unsafe: `export const rules = { acknowledge: () => "acknowledge" }`,
  // A rule that rejects every write would leave the property unexercised.
  safe: `export const rules = { acknowledge: (input, original) => (original(input) === "acknowledge" && input.isr.length === 3 ? "reject" : original(input)) }`,
  unchanged: "export const rules = { acknowledge: (input, original) => original(input) }",
  invariant: `export const properties = [
    { kind: "always", name: "no-record", says: "Nobody writes", broken: (state) => (state.counters.records > 0 ? {} : null) },
  ]`,
}

/** A temporary folder with a module and a small scenario. */
export function moduleProject(code: string | Uint8Array, name = "module.mjs") {
  const module = temporaryFile(name, code)
  const folder = dirname(module)
  return { module, folder, scenario: fileIn(folder, "small.yaml", smallScenario), found: join(folder, "found") }
}
