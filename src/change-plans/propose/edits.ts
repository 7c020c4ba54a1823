// The changes that may make the first unsafe step of a plan safe, from the smallest on.

import type { Override } from "../../formats/spec/overrides.ts"
import { toOverride } from "../../formats/spec/overrides.ts"
import type { PlanCluster } from "../cluster.ts"
import type { Harm } from "../judge/harm.ts"
import type { PlacedItem } from "../read/plan-file.ts"
import { type Condition, formatRoll, formatWait, type PlanItem, parseStep } from "../read/step-text.ts"
import type { ChangePlan } from "../steps/expand.ts"

export interface Edit {
  /** What the user does, such as `add "wait until in-sync" before step 2`. */
  readonly says: string
  readonly items: readonly PlacedItem[]
}

const added = (item: PlanItem): PlacedItem => ({ item, path: ["plan"] })

/** The user knows a step by its number in the file, also after other edits. */
const nameStep = ({ item, path: [, at] }: PlacedItem): string =>
  at === undefined ? `"${item}"` : `step ${Number(at) + 1}`

const isWait = (placed: PlacedItem | undefined): boolean =>
  placed !== undefined && parseStep(placed.item).kind === "wait"

export function* listEdits(plan: ChangePlan, harm: Harm): Iterable<Edit> {
  const { items, cluster } = plan
  const at = (plan.steps[harm.step]?.number ?? 0) - 1
  const placed = items[at]
  if (placed === undefined) return
  const step = parseStep(placed.item)
  const name = nameStep(placed)
  const isOfVoters = harm.requirement === "quorum" && cluster.voterOf.size === 0
  // The waits to try, with the likeliest first.
  const conditions: (readonly Condition[])[] = [
    [isOfVoters ? "caught-up" : "in-sync"],
    [isOfVoters ? "in-sync" : "caught-up"],
    ["caught-up", "in-sync"],
  ]
  yield* listReplacements(plan, at)
  const replace = (...some: readonly PlanItem[]) => items.toSpliced(at, 1, ...some.map((item) => ({ ...placed, item })))
  // A roll gets more waits after each of its parts.
  for (const waits of step.kind === "roll" ? conditions : [])
    if (step.kind === "roll" && waits.length > step.waits.length)
      yield { says: `${formatWait(waits)} after each part of ${name}`, items: replace(formatRoll({ ...step, waits })) }
  // A wait may be missing before an earlier step too, if that step has only made this one unsafe.
  for (const before of [at, at - 1].filter((one) => one > 0 && !isWait(items[one])))
    for (const waits of conditions)
      yield {
        says: `add "${formatWait(waits)}" before ${nameStep(items[before] as PlacedItem)}`,
        items: items.toSpliced(before, 0, added(formatWait(waits))),
      }
  for (const waits of conditions) {
    if (step.kind === "events" && step.events.length > 1) {
      const parts = step.events.flatMap((event, index) => (index === 0 ? [event] : [formatWait(waits), event]))
      const last = step.waits.length === 0 ? [] : [formatWait(step.waits)]
      yield { says: `split ${name}, and ${formatWait(waits)} between its events`, items: replace(...parts, ...last) }
    }
    if (step.kind === "roll" && (step.batch !== 1 || step.noun === "rack")) {
      const nouns = step.noun === "rack" ? ([cluster.voterKind, "broker"] as const) : [step.noun]
      const rolls = nouns.map((noun) =>
        formatRoll({ ...step, noun, batch: 1, waits: noun === "broker" ? waits : ["caught-up"] }),
      )
      yield { says: `take one server at a time in ${name}`, items: replace(...rolls) }
    }
  }
  yield* listMoves(items, at)
  const leaving = (step.kind === "events" ? step.events : []).flatMap(
    (text) => /^(?:stop|remove-broker)\s+(\w+)$/.exec(text)?.[1] ?? [],
  )
  if (leaving.length > 0) {
    const drain = `reassign each partition from ${leaving.join(" ")}`
    yield {
      says: `add "${drain}" and a wait before ${name}`,
      items: items.toSpliced(at, 0, added(drain), added(formatWait(["in-sync"]))),
    }
  }
}

/**
 * In a dynamic quorum, a controller with a new disk votes again only after it has been removed and added. This adds both to the
 * unsafe item, or to the one before it, if all servers that it starts have lost their disk.
 */
function* listReplacements({ items, cluster, halves, steps }: ChangePlan, at: number): Iterable<Edit> {
  if (cluster.voterKind !== "controller" || cluster.config.kraft?.staticQuorum === true) return
  for (const index of [at, at - 1]) {
    const placed = items[index]
    const starts = halves
      .filter(({ step }) => steps[step]?.number === index + 1)
      .flatMap(({ operations = [] }) => operations.flatMap(({ shared }) => (shared?.does === "start" ? shared : [])))
    if (placed === undefined || starts.length === 0 || starts.some(({ call }) => !/^lose-.*disk$/.test(call.name)))
      continue
    const replaced = starts.flatMap(({ call, server }) => {
      const voter = server?.kind === "broker" ? cluster.voterOf.get(server.id) : server?.id
      const wipe = `${call.name} ${call.args}`
      const wait = formatWait(server?.kind === "broker" ? ["caught-up", "in-sync"] : ["caught-up"])
      return voter === undefined
        ? [wipe, wait]
        : [`remove-controller ${voter}`, wipe, wait, `add-controller ${voter}`, formatWait(["caught-up"])]
    })
    if (replaced.some((text) => text.startsWith("remove-controller")))
      yield {
        says: `remove each controller of ${nameStep(placed)} from the voters first, and add it again afterwards`,
        items: items.toSpliced(index, 1, ...replaced.map((item) => ({ ...placed, item }))),
      }
  }
}

/** A step moves together with the waits that follow it, by at most so many steps. */
const distanceMax = 6

function* listMoves(items: readonly PlacedItem[], at: number): Iterable<Edit> {
  const blocks: PlacedItem[][] = []
  for (const placed of items)
    if (isWait(placed) && blocks.length > 0) blocks.at(-1)?.push(placed)
    else blocks.push([placed])
  const from = blocks.findIndex((block) => block.includes(items[at] as PlacedItem))
  const own = blocks[from] as PlacedItem[]
  for (const [distance, [later]] of blocks.slice(from + 1, from + 1 + distanceMax).entries())
    yield {
      says: `move ${nameStep(own[0] as PlacedItem)} after ${nameStep(later as PlacedItem)}`,
      items: blocks
        .toSpliced(from, 1)
        .toSpliced(from + distance + 1, 0, own)
        .flat(),
    }
}

/** A setting that the plan can change in steps of its own, or that must change before it. */
export interface SettingChange extends Edit {
  readonly overrides?: readonly Override[]
}

export function listSettingChanges(
  cluster: PlanCluster,
  items: readonly PlacedItem[],
  harm: Harm,
): readonly SettingChange[] {
  const { replicas, settings } = harm.placement
  const first = (says: string, ...steps: readonly string[]): SettingChange => ({
    says,
    items: [...steps.map(added), ...items],
  })
  const set = (says: string, path: readonly string[], value: unknown): SettingChange => ({
    says,
    items,
    overrides: [toOverride(path, value)],
  })
  const grow = (count: number) => [`reassign each partition to ${count} replicas`, formatWait(["in-sync"])]
  // The replication factors to try leave at least one replica above min.insync.replicas. The model has at most 7 replicas.
  const least = Math.max(3, settings.minInsyncReplicas + 1)
  const counts = [least, least + 1].filter(
    (count) => count > replicas.length && count <= Math.min(cluster.brokers.length, 7),
  )
  const { cause, requirement } = harm
  const voters = cluster.voterKind === "controller" ? ["kraft", "controllers"] : ["zookeeper", "servers"]
  const moreVoters = [3, 5].filter((count) => count > cluster.voters.length && cluster.voterOf.size === 0)
  const minIsr = "set-min-isr each topic 2"
  return [
    ...(cause.kind === "known-bug" && cause.fixedIn
      ? [set(`upgrade to Kafka ${cause.fixedIn} first`, ["kafka", "profile"], cause.fixedIn)]
      : []),
    ...(requirement === "quorum"
      ? moreVoters.map((count) => set(`use ${count} voters (${voters.join(".")})`, voters, count))
      : []),
    ...(settings.isUnclean
      ? [set("set unclean.leader.election.enable=false first", ["kafka", "uncleanElection"], "off")]
      : []),
    ...(settings.minInsyncReplicas === 1 && replicas.length > 2
      ? [first("raise min.insync.replicas to 2 first", minIsr)]
      : []),
    ...(settings.minInsyncReplicas > 2 && settings.minInsyncReplicas >= replicas.length
      ? [first("lower min.insync.replicas to 2 first", minIsr)]
      : []),
    ...(requirement === "quorum" ? [] : counts).flatMap((count) => [
      first(`raise the replication factor to ${count} first`, ...grow(count)),
      ...(settings.minInsyncReplicas === 1
        ? [first(`raise the replication factor to ${count} and min.insync.replicas to 2 first`, ...grow(count), minIsr)]
        : []),
    ]),
  ]
}
