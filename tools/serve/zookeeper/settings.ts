// Parses the `zoo.cfg` settings of a served ensemble.

import { formatSuggestion } from "../../../src/support/nearest.ts"
import { refuse } from "../usage.ts"
import type { EnsembleOptions } from "./types.ts"

/** The settings that have an effect, with ZooKeeper's defaults. A session timeout of -1 follows from `tickTime`. */
const table = {
  tickTime: { usual: 2000, least: 1 },
  minSessionTimeout: { usual: -1, least: 1 },
  maxSessionTimeout: { usual: -1, least: 1 },
  maxClientCnxns: { usual: 60, least: 0 },
  "jute.maxbuffer": { usual: 0xfffff, least: 64 },
  "znode.container.checkIntervalMs": { usual: 60_000, least: 1 },
}

type Name = keyof typeof table

export type EnsembleSettings = Readonly<Record<Name, number>>

const names = Object.keys(table) as readonly Name[]

/** Twenty ticks must fit into the 32 bits of a timeout. */
const valueMax = 100_000_000

/** Container images write `tickTime` as ZOO_TICK_TIME or ZOOKEEPER_TICK_TIME. */
const normalizeName = (name: string): string => name.toLowerCase().replaceAll(/^zoo(keeper)?[._]|[._]/g, "")

/** Like ZooKeeper, it accepts any other name. Those are `ignored`, and `log` gets a note about them. */
export function parseEnsembleSettings({ set = {}, log }: EnsembleOptions): {
  settings: EnsembleSettings
  ignored: string[]
} {
  const settings = Object.fromEntries(names.map((name) => [name, table[name].usual])) as Record<Name, number>
  const ignored: string[] = []
  for (const [written, given] of Object.entries(set)) {
    const name = names.find((one) => normalizeName(one) === normalizeName(written))
    if (name === undefined) ignored.push(written)
    else settings[name] = parseNumber(`${given}`, written, table[name])
  }
  if (settings.minSessionTimeout === -1) settings.minSessionTimeout = 2 * settings.tickTime
  if (settings.maxSessionTimeout === -1) settings.maxSessionTimeout = 20 * settings.tickTime
  const { minSessionTimeout: min, maxSessionTimeout: max } = settings
  if (min > max) refuse(`minSessionTimeout (${min}) is above maxSessionTimeout (${max}). Set both, or change tickTime`)
  const advice = ignored.length === 1 ? formatSuggestion(`${ignored[0]}`, names) : ""
  if (ignored.length > 0) log?.(`These settings have no effect: ${ignored.join(", ")}${advice}`)
  return { settings, ignored }
}

function parseNumber(text: string, name: string, { usual, least }: (typeof table)[Name]): number {
  const value = Number(text || Number.NaN)
  if (value === usual || (Number.isInteger(value) && value >= least && value <= valueMax)) return value
  return refuse(`${name}: expected a whole number from ${least} to ${valueMax}, found ${text || "nothing"}`)
}
