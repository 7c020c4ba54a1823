/**
 * Which rules the step-by-step comparisons reach. It errs towards "not reached", because a citation says only that an action
 * uses a rule, and not that a run has tested it.
 *
 * - A rule belongs to one mode. It belongs to KRaft if KRaft uses it at all, because only that mode has new releases.
 * - A comparison of the other mode does not count.
 */

import { basename } from "node:path"
import { systems } from "../../../properties/systems.ts"
import { buildVariants } from "../../../src/cli/list/variants.ts"
import { ruleChoices } from "../../../src/formats/spec/choices.ts"
import type { SpecRule } from "../../../src/formats/spec/rules.ts"
import type { KafkaMode } from "../../../tools/real-servers/releases.ts"
import * as brokers from "../brokers/calls.ts"
import * as brokerTests from "../brokers/tests.ts"
import * as compaction from "../compaction/calls.ts"
import * as controller from "../controller/calls.ts"
import * as coordinators from "../coordinators/calls.ts"
import * as coordinatorTests from "../coordinators/tests.ts"
import * as quorum from "../quorum/calls.ts"
import * as quorumTests from "../quorum/tests.ts"

/** The exports of a `calls.ts`. */
interface CallTable {
  readonly stepCalls: Readonly<Record<string, unknown>>
  /** Actions of `stepCalls` that call no real code. */
  readonly outsideKafka?: readonly string[]
}

/** Each comparison with Kafka's classes, and the models whose steps it takes. */
const comparedModels: readonly { readonly calls: CallTable; readonly models: readonly string[] }[] = [
  { calls: brokers, models: ["kraft"] },
  { calls: quorum, models: ["kraft"] },
  { calls: controller, models: ["cluster"] },
  { calls: coordinators, models: ["transactions", "consumer-groups", "exactly-once"] },
  { calls: compaction, models: ["compaction"] },
]

const modelsByMode: Readonly<Record<KafkaMode, readonly string[]>> = {
  kraft: ["kraft", "transactions", "consumer-groups", "exactly-once", "compaction"],
  zookeeper: ["cluster"],
}

/** The source files that Kafka removed together with ZooKeeper. */
const onlyWithZooKeeper = /scala\/kafka\/(controller|zk|zookeeper)\/|\/(Zk\w+|KafkaServer|ReplicationUtils)\.scala$/

/** Whether the comparisons of a mode run a source file. They have stand-ins for the others. */
const runsSource: Readonly<Record<KafkaMode, (path: string) => boolean>> = {
  kraft: (path) =>
    !onlyWithZooKeeper.test(path) &&
    !/^(KafkaApis|BrokerLifecycleManager|AssignmentsManager|MetadataLoader|AdminUtils)\./.test(basename(path)),
  zookeeper: (path) => /scala\/kafka\/(controller\/|zookeeper\/|zk\/KafkaZkClient)/.test(path),
}

/** The names of the choices with a value that no compared run tells from the current rule. */
const unnoticedChoices = Object.keys({
  ...brokerTests.unnoticed,
  ...quorumTests.unnoticed,
  ...coordinatorTests.unnoticed,
}).map((setting) => setting.split("=")[0])

/** What the models of one mode do with the rules. */
interface Usage {
  /** For each rule, the actions that cite it. */
  readonly actions: ReadonlyMap<string, ReadonlySet<string>>
  /** The same for the actions that have calls into Kafka. */
  readonly comparedActions: ReadonlyMap<string, ReadonlySet<string>>
  /** The ids of the choices that these models offer. */
  readonly choices: ReadonlySet<string>
}

const hasCalls = (model: string, action: string): boolean =>
  comparedModels.some(
    ({ calls, models }) => models.includes(model) && action in calls.stepCalls && !calls.outsideKafka?.includes(action),
  )

function findUsage(mode: KafkaMode): Usage {
  const actions = new Map<string, Set<string>>()
  const comparedActions = new Map<string, Set<string>>()
  const ofMode = systems.filter(({ name }) => modelsByMode[mode].includes(name))
  for (const system of ofMode) {
    for (const { name, cites = [] } of buildVariants(system).flatMap(({ model }) => model.actions)) {
      const indexes = hasCalls(system.name, name) ? [actions, comparedActions] : [actions]
      for (const index of indexes) for (const rule of cites) index.set(rule, (index.get(rule) ?? new Set()).add(name))
    }
  }
  return { actions, comparedActions, choices: new Set(ofMode.flatMap(ruleChoices).map(({ id }) => id)) }
}

const pathOf = ({ source }: SpecRule): string => ("path" in source ? source.path : "")

/** Both modes share some actions, so these also cite rules that KRaft lacks. */
function isUsedByKraft(rule: SpecRule, { actions, choices }: Usage): boolean {
  if (rule.id.startsWith("kraft.") || choices.has(rule.choice ?? "")) return true
  return actions.has(rule.id) && !onlyWithZooKeeper.test(pathOf(rule))
}

function isReached(rule: SpecRule, mode: KafkaMode, { actions, comparedActions, choices }: Usage): boolean {
  const { id, choice } = rule
  const isEachActionCompared = actions.has(id) && actions.get(id)?.size === comparedActions.get(id)?.size
  const canTellChoice =
    choice === undefined || (choices.has(choice) && !unnoticedChoices.includes(choice.split(".").at(-1)))
  return isEachActionCompared && canTellChoice && runsSource[mode](pathOf(rule))
}

export interface UnreachedRule {
  readonly rule: SpecRule
  readonly mode: KafkaMode
}

/** Those of Kafka's rules that no comparison of their mode reaches. */
export function findUnreached(rules: readonly SpecRule[]): readonly UnreachedRule[] {
  const usage = { kraft: findUsage("kraft"), zookeeper: findUsage("zookeeper") }
  return rules.flatMap((rule) => {
    const mode = isUsedByKraft(rule, usage.kraft) ? "kraft" : "zookeeper"
    return isReached(rule, mode, usage[mode]) ? [] : [{ rule, mode }]
  })
}
