import type { TransactionRules } from "../../src/model/transactions/config.ts"
import type { AllowedEvents } from "./events.ts"
import type { Precondition, Preconditions } from "./precondition.ts"

type Setup = AllowedEvents & { readonly rules: TransactionRules }

const hasApplication = ({ rules }: Setup): boolean => rules.application !== "none"
const isExactlyOnce = ({ rules }: Setup): boolean => rules.application === "exactly-once"
const processes = (setup: Setup): boolean => hasApplication(setup) && setup.rules.offsetReset === "earliest"
const commitsPlainly = (setup: Setup): boolean => processes(setup) && !isExactlyOnce(setup)
const readsOn = (setup: Setup): boolean => isExactlyOnce(setup) && setup.rules.afterAbort === "readsOn"

/** Whether the input partition can move to a second member while the first still runs. */
function rebalances({ rules, has }: Setup): boolean {
  const ids = new Set(rules.producers.map(({ transactionalId = rules.transactionalId }) => transactionalId))
  return has("rebalances") && (ids.size > 1 || (rules.producers.length > 1 && has("producerStarts")))
}

/** The preconditions of the properties and goals of the consumer group. */
export function groupPreconditions<Config>(
  requires: (says: string, isMet: (setup: Setup) => boolean) => Precondition<Config>,
): Preconditions<Config> {
  const anApplication = requires("transactions.application", hasApplication)
  return {
    "removed-members-commit-nothing": anApplication,
    "acknowledged-offsets-survive": anApplication,
    "groups-go-on": anApplication,
    "groups-skip-nothing": requires(
      "an application that rewinds after an abort",
      (setup) => hasApplication(setup) && !readsOn(setup),
    ),
    "every-input-is-processed": requires(
      "an application that starts at the earliest offset, and rewinds after an abort",
      (setup) => processes(setup) && !readsOn(setup),
    ),
    "processed-once": requires(
      "transactions.application=exactly-once, and read_committed",
      (setup) => isExactlyOnce(setup) && setup.rules.isolationLevel === "read_committed",
    ),
    "an-offset-is-committed": requires("an application that starts at the earliest offset", processes),
    "an-abort-skips-an-input": requires(
      "two inputs, transactions.afterAbort=readsOn, and budgets.applicationAborts",
      (setup) => processes(setup) && readsOn(setup) && setup.rules.inputs > 1 && setup.has("applicationAborts"),
    ),
    "two-members-read": requires(
      "an application with two instances, and budgets.rebalances",
      (setup) => hasApplication(setup) && rebalances(setup),
    ),
    "an-input-is-processed-again": requires(
      "an application without transactions, two instances, and budgets.rebalances",
      (setup) => commitsPlainly(setup) && rebalances(setup),
    ),
    "a-committed-offset-falls": requires(
      "an application without transactions, two inputs, and budgets.lateRequests",
      (setup) => commitsPlainly(setup) && setup.rules.inputs > 1 && setup.has("lateRequests"),
    ),
    "a-failed-offset-commit-takes-effect": requires(
      "an application without transactions, two instances, budgets.rebalances and budgets.lateRequests",
      (setup) => commitsPlainly(setup) && rebalances(setup) && setup.has("lateRequests"),
    ),
    "a-reset-skips-an-input": requires(
      "an application with transactions.offsetReset=latest",
      (setup) => hasApplication(setup) && !processes(setup),
    ),
  }
}
