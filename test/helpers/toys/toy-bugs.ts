import { fileIn, quorate, toyRoot } from "../toy-io.ts"

const profile = (version: string): string =>
  `name: kafka-${version}\nsystem: lamp\nversion: ${version}.0\nabout: A lamp.\n`

/** Versions 1 and 2 repair nothing; since 2 there is another bulb, of which the lamp knows nothing. */
const rules = `- id: lamp.repair
  says: A broken lamp is repaired.
  source: { document: Lamps }
  choice: repair
  history: [{ is: off, until: 3.0.0, see: LAMP-1 }]
  status: modelled
- id: lamp.bulb
  says: A bulb is made of glass.
  source: { document: Lamps }
  choice: bulb
  history: [{ is: plastic, from: 2.0.0, see: LAMP-2 }]
  status: modelled
`

/** A bug of the lamp: nobody mends it. */
export const entry = (
  id: string,
  more: string,
  { config = "{}", says = "before 3.0.0", fixed = "3.0.0" } = {},
): string => `id: ${id}
system: kafka
says: It stays dark.
choice: { repair: off }
rules: [lamp.mend]
model: lamp
config: ${config}
property: it-shines-again
length: 1
affected: ${says}
fixed: ${fixed}
${more}fix: Somebody mends it.
story: [It breaks.]
source: { document: Lamps }
sure: high
`

export const outside = `id: LAMP-9
system: kafka
says: It is dark in the box.
also: [LAMP-10]
outOfScope: There is no box.
source: { document: Lamps }
`

export const figures = {
  id: "LAMP-1",
  system: "kafka",
  property: "it-shines-again",
  before: { verdict: "violated", length: 1, shortest: true },
  after: { verdict: "holds", depth: 3, distinct: 3 },
  random: { medianRuns: 1, quickest: { seed: 1, runs: 1 } },
}

export function rootWith(bugs: Readonly<Record<string, string>>): string {
  const root = toyRoot()
  for (const version of ["1.0", "2.0", "3.0"]) fileIn(root, `spec/profiles/kafka-${version}.yaml`, profile(version))
  fileIn(root, "spec/rules/lamp.yaml", rules)
  for (const [id, text] of Object.entries(bugs)) fileIn(root, `spec/bugs/${id}.yaml`, text)
  fileIn(root, "spec/bugs/recorded.json", JSON.stringify([figures]))
  return root
}

export const run = (bugs: Readonly<Record<string, string>>, ...argv: readonly string[]) =>
  quorate(rootWith(bugs), ["bugs", ...argv])
