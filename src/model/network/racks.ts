// Racks of brokers and voters. Each rack is a site of the same name, so it fails and is cut off as one.
//
// A complete configuration has those sites, marked with `isRack`. They are rebuilt whenever it is read again, because an override
// can have changed the racks or the level of detail. Only their budgets and their clients stay.

import * as z from "zod"
import { describeKey, type EffectConditions } from "../key-description.ts"
import { isClient, type SitesConfig, siteName } from "./sites.ts"

/** The key `racks` of a section: the numbers of its servers, by the name of their rack. */
export const racksConfig = (about: string, conditions?: EffectConditions) =>
  z
    .record(siteName, z.array(z.int().min(0)).min(1))
    .optional()
    .meta(describeKey(`${about} Each rack is one of the \`sites\`, so it can fail or be cut off.`, conditions))

export type Racks = Readonly<Record<string, readonly number[]>>

/** The racks of one kind of server, and the prefix of its processes. Null if this level of detail has no such processes. */
export type RackedServers = readonly [prefix: "broker" | "controller" | "zk" | null, racks: Racks | undefined]

interface RackError {
  readonly path: (string | number)[]
  readonly message: string
}

/** Unknown servers, and those in two racks. `section` has the key `racks`. */
export function findRackErrors(
  section: string,
  racks: Racks | undefined,
  [kind, known]: readonly [kind: string, known: readonly number[]],
  hint = "",
): readonly RackError[] {
  const all = Object.entries(racks ?? {}).flatMap(([rack, ids]) =>
    ids.map((id, index) => ({ id, path: [section, "racks", rack, index] })),
  )
  return all.flatMap(({ id, path }, index): RackError | [] => {
    if (!known.includes(id)) return { path, message: `expected a ${kind} (${known.join(", ")}), found ${id}${hint}` }
    const isTwice = all.findIndex((one) => one.id === id) < index
    return isTwice ? { path, message: `${kind} ${id} is in two racks, or twice in one` } : []
  })
}

/**
 * The configuration with a site for each rack. A site is a group of processes that fail together, and its `cuts` and
 * `failures` are the budgets for that. The user may add only clients to a rack's site. If it has another server, the
 * site gets `isRack: false`, so that `findSiteErrors` rejects it.
 */
export function withRackSites<Config extends { readonly sites?: SitesConfig }>(
  config: Config,
  servers: readonly RackedServers[],
): Config {
  const { sites: written = {}, ...rest } = config
  const racks = new Set(servers.flatMap(([, byName = {}]) => Object.keys(byName)))
  if (racks.size === 0 && config.sites === undefined) return config
  const others = Object.entries(written)
    .filter(([name, { isRack }]) => !isRack && !racks.has(name))
    .map(([name, { processes = [], ...budgets }]) => [name, { processes, ...budgets }] as const)
  // `own` are the rack's servers. Of a site that was built here before, only the clients are `kept`. Of one that the user wrote, all
  // other processes are, so that a server among them can be reported.
  const ofRacks = [...racks].map((rack) => {
    const { processes = [], cuts = 1, failures = 1, isRack } = findOwn(written, rack) ?? {}
    const own = servers.flatMap(([prefix, byName = {}]) =>
      prefix === null ? [] : (findOwn(byName, rack) ?? []).map((id) => `${prefix}${id}`),
    )
    const kept = processes.filter((process) => (isRack ? isClient(process) : !own.includes(process)))
    const hasStrangers = !kept.every(isClient)
    return [rack, { processes: [...own, ...kept], cuts, failures, isRack: !hasStrangers }] as const
  })
  const sites = [...ofRacks, ...others]
  // If all sites came from racks that are gone, the key `sites` goes too, as if the configuration had never had it.
  const hadOnlyRacks = sites.length === 0 && Object.keys(written).length > 0
  return (hadOnlyRacks ? rest : { ...config, sites: Object.fromEntries(sites) }) as Config
}

const findOwn = <T>(table: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined

/** The names of the sites that are racks. */
export const listRacks = (sites: SitesConfig): readonly string[] =>
  Object.entries(sites ?? {}).flatMap(([name, { isRack }]) => (isRack ? name : []))
