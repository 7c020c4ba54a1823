import { runFairly } from "../../../src/engine/healing.ts"
import { applyStep, enabledSteps, initialState, type Model, type Step } from "../../../src/engine/index.ts"
import { readStoredStates } from "../../../src/model/transactions/coordinator/load.ts"
import { transactionLog } from "../../../src/model/transactions/entries.ts"
import { oneLogConfig } from "../../../src/model/transactions/one-log/config.ts"
import type { OneLogCluster } from "../../../src/model/transactions/one-log/logs.ts"
import { oneLogCluster } from "../../../src/model/transactions/one-log/model.ts"
import { invariant } from "../../../src/support/errors.ts"

type Given = Readonly<Record<string, unknown>>

/** Whether a step is of this action, and its choice has these values. */
const matches = ({ action, choice }: Step, name: string, values: Given): boolean =>
  action === name && Object.entries(values).every(([key, value]) => (choice as Given)[key] === value)

/** For tests: a run of the model `transactions`, step by step. Producer 1 is ready, and every fault can happen three times. */
export class TransactionRun {
  readonly model: Model<OneLogCluster>
  state: OneLogCluster

  /** `transactions` is that section of the configuration. `optional` has budgets without a default. */
  constructor(transactions: Given = {}, optional: Given = {}) {
    const budgets = Object.fromEntries(Object.keys(oneLogConfig.parse({}).budgets).map((name) => [name, 3]))
    this.model = oneLogCluster(oneLogConfig.parse({ transactions, budgets: { ...budgets, ...optional } }))
    this.state = initialState(this.model)
  }

  can(action: string, values: Given = {}): boolean {
    return enabledSteps(this.model, this.state).some((step) => matches(step, action, values))
  }

  /** Takes the first possible step of an action whose choice has these values. */
  do(action: string, values: Given = {}): this {
    const step = enabledSteps(this.model, this.state).find((one) => matches(one, action, values))
    return this.#take(step ?? { action, choice: values })
  }

  begin(producer: number, partitions: readonly string[] = ["orders-0"], result = "commit"): this {
    return this.#take({ action: "BeginTransaction", choice: { producer, partitions, result } })
  }

  /** The protocol runs until nothing moves. It holds back the steps of some actions, and those of some calls, such as `late1`. */
  settle(...held: readonly string[]): this {
    return this.#run(held)
  }

  /** The same, until an action is possible. */
  until(action: string, ...held: readonly string[]): this {
    this.#run(held, (state) => enabledSteps(this.model, state).some((step) => step.action === action))
    invariant(this.can(action), `${action} does not become possible`)
    return this
  }

  /** The entries of a partition, each in a word or two: `t1` is a write of transaction 1, `commit` a marker. */
  log(partition = "orders-0"): readonly string[] {
    return (this.state.logs[partition]?.entries ?? []).map((entry) => {
      const content = entry?.content
      if (content?.kind === "marker") return content.result
      if (content?.kind === "state") return `${content.state?.status} ${content.state?.producerEpoch}`
      return content && "transaction" in content ? `t${content.transaction}` : `${content?.kind}`
    })
  }

  /** The last state of an id in the coordinator's log. */
  stored(id = "app") {
    return readStoredStates(this.state.logs[transactionLog]?.entries ?? []).get(id)?.state
  }

  #take(step: Step): this {
    const next = applyStep(this.model, this.state, step)
    invariant(next, `${step.action} ${JSON.stringify(step.choice)} is not possible`)
    this.state = next
    return this
  }

  #run(held: readonly string[], until?: (state: OneLogCluster) => boolean): this {
    const actions = this.model.actions.filter(({ kind }) => kind === "protocol")
    const mayRun = (step: Step) => !held.some((name) => step.action === name || (step.choice as Given).call === name)
    this.state = runFairly(actions, this.state, 1_000, { mayRun, ...(until && { until }) }).state
    return this
  }
}
