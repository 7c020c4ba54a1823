/**
 * Finds a system's rule choices in the schema of its configuration. A rule choice is an enum key that selects a variant
 * of one behaviour, such as `kafka.truncation`. A profile is the set of choices that matches one release.
 */
import { cached } from "../../support/collections.ts"
import { type DataPath, formatPath } from "../../support/problem.ts"
import { choicesAt, keysAt, type SchemaShape, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import { isSwitchedOff } from "./optional-part.ts"
import type { System } from "./system.ts"

/** A behaviour of a system that can be chosen. */
export interface RuleChoice {
  /** As `--set` takes it: `kafka.truncation`. */
  readonly id: string
  readonly path: DataPath
  /** All values; the first is the default. */
  readonly values: readonly string[]
  /** By value: `current`, `setting`, `older`, `wrong` or `unreleased`. The choices of a user's model have no labels. */
  readonly labels?: Readonly<Record<string, string>>
  /** The values with their labels, in words. */
  readonly labelled?: string
}

type Configurable = Pick<System, "config" | "rulesAt">

const known = new WeakMap<Configurable, readonly RuleChoice[]>()

/** The rule choices of a system, in the order of its definition. Each profile and each scenario asks for them. */
export const ruleChoices = (system: Configurable): readonly RuleChoice[] =>
  cached(known, system, () => findChoices(system))

function findChoices({ config, rulesAt = [] }: Configurable): readonly RuleChoice[] {
  const shape = shapeOf(config)
  return rulesAt.flatMap((part) =>
    keysAt(shape, part)
      .map((key) => [...part, key])
      .filter((path) => isListed(shape, path))
      .map((path) => ({ id: formatPath(path), path, values: choicesAt(shape, path), ...moreAt(shape, path) })),
  )
}

/** The rule choices of a system, without those of an optional part that this configuration lacks. */
export const ruleChoicesIn = (system: System, config: unknown): readonly RuleChoice[] =>
  ruleChoices(system).filter(({ path }) => !isSwitchedOff(system, config, path))

/** The rule choices whose value in a configuration has one of these labels, such as `unreleased`. */
export const ruleChoicesLabelled = (
  system: System,
  config: unknown,
  wanted: readonly string[],
): readonly RuleChoice[] =>
  ruleChoicesIn(system, config).filter(({ path, labels }) =>
    wanted.includes(labels?.[String(partAt(config, path))] ?? ""),
  )

/** The sections of the configuration whose rule choices a profile sets. */
export const listProfileSections = ({ profileAt, profileDecides }: System): readonly DataPath[] =>
  profileDecides ?? (profileAt === undefined ? [] : [profileAt])

/** The choices that a profile of a system decides. */
export function profileChoices(system: System): readonly RuleChoice[] {
  const sections = listProfileSections(system)
  return ruleChoices(system).filter(({ path }) =>
    sections.some((part) => part.every((key, index) => key === path[index])),
  )
}

const isListed = (shape: SchemaShape, path: DataPath): boolean =>
  shapesAt(shape, path).some((one) => one.enum !== undefined)

const moreKeys = ["labels", "labelled"] as const

function moreAt(shape: SchemaShape, path: DataPath): Pick<RuleChoice, (typeof moreKeys)[number]> {
  const given = shapesAt(shape, path).flatMap((one) =>
    moreKeys.flatMap((key) => (one[key] === undefined ? [] : [[key, one[key]] as const])),
  )
  return Object.fromEntries(given)
}
