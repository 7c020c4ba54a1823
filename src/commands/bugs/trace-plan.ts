// Decides which files in `traces/` the script `write-traces.ts` writes. That folder has a counterexample for each known
// bug and for each mutant. A mutant is a model with a deliberately wrong rule, which shows that a property can fail.
// Its `wrong` says what that is.
import { existsSync, readdirSync } from "node:fs"
import { join, posix } from "node:path"
import { QuorateError } from "../../support/errors.ts"
import { findNearest } from "../../support/nearest.ts"
import { partAt } from "../../support/validate.ts"
import { readDocument } from "../../support/yaml/document.ts"

/** A mutant, as far as the place of its trace depends on it. */
interface MutantIdentity {
  readonly system: string
  readonly property: string
  readonly wrong: string
}

/** Ends the `says` of a mutant's trace, and so tells which mutant a file belongs to. */
export const describeMutant = ({ wrong }: Pick<MutantIdentity, "wrong">): string => `Wrong here: ${wrong}`

/** A trace that `traces/` should hold. */
interface WantedTrace<Of> {
  readonly of: Of
  /** Its path within the package. */
  readonly file: string
  /** The words that select it, besides its path. */
  readonly names: readonly string[]
}

/** The traces to write, and the files in `traces/` that belong to no mutant and no bug. A bug may have a second one in `real/`. */
export interface TracePlan<W, B> {
  readonly mutants: readonly WantedTrace<W>[]
  readonly bugs: readonly WantedTrace<B>[]
  readonly orphans: readonly string[]
}

/** Selects the traces that are missing or named. A name is a model, a property, a file, the id of a bug, or `bugs`. */
export function planTraces<W extends MutantIdentity, B extends { readonly id: string }>(
  root: string,
  all: { readonly mutants: readonly W[]; readonly bugs: readonly B[] },
  given: readonly string[] = [],
): TracePlan<W, B> {
  const folder = join(root, "traces")
  const files = (existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: "utf8" }) : [])
    .map((file) => `traces/${file.replaceAll("\\", "/")}`)
    .filter((file) => file.endsWith(".yaml"))
    .toSorted()
  const mutants = assignFiles(all.mutants, files, root)
  const bugs = all.bugs.map((of) => ({ of, file: `traces/bugs/${of.id}.yaml`, names: ["bugs", of.id] }))
  const wanted = [...mutants, ...bugs]
  const words = given.map((word) => posix.normalize(word))
  const valid = wanted.flatMap(({ file, names }) => [file, ...names])
  const unknown = words.find((word) => !valid.includes(word))
  if (unknown !== undefined) {
    const meant = findNearest(unknown, valid)
    const message = `expected a model, a property, a bug or the path of one of their traces, found ${unknown}`
    throw new QuorateError("USAGE", meant === undefined ? message : `${message}; did you mean ${meant}?`)
  }
  const isDue = ({ file, names }: WantedTrace<unknown>): boolean =>
    !files.includes(file) || [file, ...names].some((name) => words.includes(name))
  return {
    mutants: mutants.filter(isDue),
    bugs: bugs.filter(isDue),
    orphans: files.filter((file) => wanted.every((one) => one.file !== file.replace("/real/", "/bugs/"))),
  }
}

/**
 * The file of each mutant: `PROPERTY.yaml`, `PROPERTY-2.yaml` and so on. A file says what is wrong in it, so the order of the
 * mutants does not matter. A mutant that no file names takes the first name that is left.
 */
function assignFiles<W extends MutantIdentity>(
  mutants: readonly W[],
  files: readonly string[],
  root: string,
): WantedTrace<W>[] {
  const stem = ({ system, property }: W): string => `traces/${system}/${property}`
  const own = mutants.map((one) =>
    files
      .filter((file) => file.replace(/(-\d+)?\.yaml$/, "") === stem(one) || file === `${stem(one)}.yaml`)
      .find((file) => readDescription(join(root, file)).endsWith(describeMutant(one))),
  )
  const taken = new Set(own)
  return mutants.map((of, index) => {
    let file = own[index]
    for (let number = 1; file === undefined; number += 1) {
      const next = `${stem(of)}${number === 1 ? "" : `-${number}`}.yaml`
      if (!taken.has(next)) file = next
    }
    taken.add(file)
    return { of, file, names: [of.system, of.property] }
  })
}

/** Empty for a damaged file, so that it can be written again. */
function readDescription(path: string): string {
  try {
    return String(partAt(readDocument(path).data, ["says"]))
  } catch (error) {
    if (error instanceof QuorateError) return ""
    throw error
  }
}
