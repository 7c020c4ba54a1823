/**
 * Sites are groups of processes that fail together. This file has their configuration, and three actions that it adds
 * to a model: `CutSite` cuts all links across a site's border, `HealSite` restores them, and `FailSite` runs the
 * model's own crash action for each process in the site. Each site has its own budgets, so these faults do not use up
 * those for single links and processes.
 */
import type { Draft } from "immer"
import * as z from "zod"
import { type Action, action } from "../../engine/model.ts"
import type { Step } from "../../engine/step.ts"
import { hasBudget, spend } from "../budgets.ts"
import { breakLink, type NetworkedState, type NetworkFaults } from "./faults.ts"
import { linkName, type ProcessName } from "./state.ts"

export const siteName = z.string().regex(/^(?!__proto__$)\P{Cc}+$/u, "a name on one line")

/** Processes that fail together, such as those of a rack or a data centre. */
export const sitesConfig = z
  .record(
    siteName,
    z.strictObject({
      // `withRackSites` gives each site this key.
      processes: z
        .array(z.string())
        .optional()
        .describe(
          "The processes in it: zk1, broker1, client1 and so on; with KRaft also controller, or controller1. The site of a rack has its servers already",
        ) as unknown as z.ZodArray<z.ZodString>,
      cuts: z
        .int()
        .min(0)
        .default(1)
        .describe("How often a network partition isolates the site from all other processes, in one step"),
      failures: z
        .int()
        .min(0)
        .default(1)
        .describe(
          "How often all its brokers, servers and controllers crash, in one step. `controller` is the active one; under `kraft.grain: log` another takes over at once",
        ),
      isRack: z.boolean().optional().describe("Whether its servers come from `racks`. Quorate sets this"),
    }),
  )
  .optional()
  .describe(
    "Sites, such as data centres. Each is isolated by a network partition, or fails, in one step. Processes in no site are outside all of them. Each of the `racks` is a site too, and an entry with its name sets its `cuts` and `failures`.",
  )

export type SitesConfig = z.output<typeof sitesConfig>

export const isClient = (process: ProcessName): boolean => process.startsWith("client")

/** The errors in the sites of a configuration: unknown processes, and processes in two sites. */
export function findSiteErrors(sites: SitesConfig, known: readonly ProcessName[]) {
  // `findRackErrors` checks the servers of racks.
  const seen = new Set(
    Object.values(sites ?? {}).flatMap(({ processes, isRack }) =>
      isRack ? processes.filter((one) => !isClient(one)) : [],
    ),
  )
  return Object.entries(sites ?? {}).flatMap(([name, { processes, isRack }]) => {
    const refuse = (message: string) => [{ path: ["sites", name], message }]
    if (processes.length === 0 && !isRack) return refuse("expected some processes, or the name of a rack")
    if (isRack === false) return refuse("expected only clients in the site of a rack; write its servers under racks")
    return processes.flatMap((process, index) => {
      if (isRack && !isClient(process)) return []
      const isTwice = seen.has(process)
      seen.add(process)
      const path = ["sites", name, "processes", index]
      if (isTwice) return [{ path, message: `${process} is in two sites, or twice in one` }]
      return known.includes(process) ? [] : [{ path, message: `expected one of ${known.join(", ")}, found ${process}` }]
    })
  })
}

const cutsOf = (site: string): string => `cuts of ${site}`
const failuresOf = (site: string): string => `failures of ${site}`

/** What the faults of the sites may spend. */
export const siteBudgets = (sites: SitesConfig): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.entries(sites ?? {}).flatMap(([site, { cuts, failures }]) => [
      [cutsOf(site), cuts],
      [failuresOf(site), failures],
    ]),
  )

/** The same sites, which may spend only these budgets. */
export const withSiteBudgets = (
  sites: NonNullable<SitesConfig>,
  budgets: Readonly<Record<string, number>>,
): SitesConfig =>
  Object.fromEntries(
    Object.entries(sites).map(([name, site]) => [
      name,
      { ...site, cuts: budgets[cutsOf(name)] ?? 0, failures: budgets[failuresOf(name)] ?? 0 },
    ]),
  )

type Choice = { readonly site: string }
type Link = { readonly from: ProcessName; readonly to: ProcessName }

/** The crashes of each kind of process: the action, the name of its choice, and its budget. */
const crashes = [
  { prefix: "broker", name: "CrashBroker", key: "broker", budget: "brokerCrashes" },
  { prefix: "zk", name: "CrashServer", key: "server", budget: "serverCrashes" },
  { prefix: "controller", name: "CrashController", key: "voter", budget: "controllerCrashes" },
] as const

/** The step that crashes a process, and the budget that it usually spends. */
export interface SiteCrash extends Step {
  readonly budget: string
}

/** The crash of a process with a number, such as `broker1`. A client has none. */
export function findNumberedCrash(process: ProcessName): SiteCrash | undefined {
  const kind = crashes.find(({ prefix }) => process.startsWith(prefix))
  if (kind === undefined) return undefined
  return { action: kind.name, budget: kind.budget, choice: { [kind.key]: Number(process.slice(kind.prefix.length)) } }
}

/**
 * Adds the faults of sites to the actions of a model. `findCrash` gives the step that crashes a process. KRaft passes its own,
 * because its process `controller` has no number.
 */
export function withSites<S extends NetworkedState>(
  actions: readonly Action<S>[],
  sites: SitesConfig,
  { links, channels, inFlight, onLoss }: NetworkFaults<S>,
  findCrash: (process: ProcessName, state: S) => SiteCrash | undefined = findNumberedCrash,
): readonly Action<S>[] {
  if (sites === undefined) return actions
  const choices: readonly Choice[] = Object.keys(sites).map((site) => ({ site }))
  const borders = new Map(
    Object.entries(sites).map(([site, { processes }]) => [
      site,
      links.filter(({ from, to }) => processes.includes(from) !== processes.includes(to)),
    ]),
  )
  const borderOf = (site: string): readonly Link[] => borders.get(site) ?? []
  const isCutOff = (state: Pick<NetworkedState, "links">, site: string): boolean =>
    borderOf(site).length > 0 && borderOf(site).every(({ from, to }) => state.links[linkName(from, to)] === false)
  const networkOf = (state: unknown): NetworkedState => state as NetworkedState

  const cutSite = action<S, Choice>("CutSite", {
    kind: "fault",
    cites: ["network.cut"],
    choices,
    guard: (state, { site }) =>
      hasBudget(networkOf(state), cutsOf(site)) &&
      sites[site]?.processes.length !== 0 &&
      !isCutOff(networkOf(state), site),
    effect(draft, { site }) {
      spend(draft as Draft<NetworkedState>, cutsOf(site))
      for (const { from, to } of borderOf(site))
        breakLink(
          draft,
          { channels, ...(onLoss && { onLoss }) },
          { from, to },
          inFlight === "kept" ? "kept" : "dropped",
        )
    },
  })

  const healSite = action<S, Choice>("HealSite", {
    kind: "healing",
    cites: ["network.cut"],
    choices,
    guard: (state, { site }) => isCutOff(networkOf(state), site),
    effect(draft, { site }) {
      const { links: now } = draft as Draft<NetworkedState>
      for (const { from, to } of borderOf(site)) now[linkName(from, to)] = true
    },
  })

  /** The crashes that are possible in a site now, as if their budgets allowed them. */
  const crashesIn = (state: S, site: string) =>
    (sites[site]?.processes ?? []).flatMap((process) => {
      const crash = findCrash(process, state)
      const definition = actions.find(({ name }) => name === crash?.action)
      return crash && definition ? [{ ...crash, definition }] : []
    })

  const failSite = action<S, Choice>("FailSite", {
    kind: "fault",
    cites: ["network.crash"],
    choices,
    guard: (state, { site }) => hasBudget(networkOf(state), failuresOf(site)) && crashesIn(state as S, site).length > 0,
    effect(draft, { site }) {
      const { budgets } = draft as Draft<NetworkedState>
      spend(draft as Draft<NetworkedState>, failuresOf(site))
      for (const { definition, budget, choice } of crashesIn(draft as S, site)) {
        // The site's budget pays for this crash. Lend the crash action one unit of its own budget, and restore that
        // after.
        const before = budgets[budget] ?? 0
        budgets[budget] = before + 1
        if (definition.guard(draft as S, choice)) definition.effect(draft, choice)
        budgets[budget] = before
      }
    },
  })

  /** Keeps `HealLink` from repairing single links of an isolated site, because `HealSite` repairs them together. */
  const healedAtOnce = ({ name, guard, ...rest }: Action<S>): Action<S> => ({
    name,
    ...rest,
    guard: (state, choice) => {
      const { from, to } = choice as Link
      const isOfCutSite = [...borders].some(
        ([site, border]) =>
          border.some((link) => link.from === from && link.to === to) && isCutOff(networkOf(state), site),
      )
      return !isOfCutSite && guard(state, choice)
    },
  })
  const heals = actions.some(({ name }) => name === "HealLink")
  return [
    ...actions.map((one) => (one.name === "HealLink" ? healedAtOnce(one) : one)),
    cutSite,
    ...(heals ? [healSite] : []),
    failSite,
  ]
}
