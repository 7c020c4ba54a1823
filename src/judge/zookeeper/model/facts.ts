import { sameData } from "../../../engine/data.ts"
import type { Path } from "../../../model/zookeeper/state.ts"

/** What is known of a node between two of its changes. A field that is absent is unknown. */
export interface Facts {
  readonly exists?: boolean
  readonly value?: unknown
  readonly version?: number
  readonly czxid?: number
  readonly mzxid?: number
  readonly ephemeral?: boolean
  /** The session that created an ephemeral node. */
  readonly session?: string
  /** The change that created a node with a number in its name. */
  readonly numberedBy?: number
}

/** Something that held at one moment. */
export interface Need {
  readonly path: Path
  readonly facts: Facts
  /** A version that the node did not have. */
  readonly notVersion?: number
}

/** Whether a need is met: `maybe` where the answer depends on something unknown. */
export type Fit = "yes" | "maybe" | "no"

const fields = ["value", "version", "czxid", "mzxid", "ephemeral"] as const

export function meets(known: Facts, { facts, notVersion }: Omit<Need, "path">): Fit {
  if (known.exists !== undefined && known.exists !== facts.exists) return "no"
  let found: Fit = known.exists === undefined ? "maybe" : "yes"
  for (const field of fields) {
    if (!(field in facts)) continue
    if (!(field in known)) found = "maybe"
    else if (!sameData(known[field], facts[field])) return "no"
  }
  if (notVersion === undefined) return found
  if (known.version === notVersion) return "no"
  return known.version === undefined ? "maybe" : found
}

/** Whether a need says more than that a node exists, or that it does not. */
export const isAboutData = ({ facts }: Need): boolean => fields.some((field) => field !== "ephemeral" && field in facts)

/** All needs at one moment, one for each path. Undefined where two contradict each other. */
export function merged(needs: readonly Need[]): readonly Need[] | undefined {
  const byPath = new Map<Path, Need>()
  for (const need of needs) {
    const other = byPath.get(need.path)
    if (other !== undefined && meets(other.facts, need) === "no") return undefined
    byPath.set(need.path, other === undefined ? need : { ...other, ...need, facts: { ...other.facts, ...need.facts } })
  }
  return [...byPath.values()]
}
