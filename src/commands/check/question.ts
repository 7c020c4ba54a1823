// The question that a check answers, as plain data. A saved search and a shard both take their identity from it, so
// that a stored result is never used for another question.

import { createHash } from "node:crypto"
import { toCanonicalJson } from "../../engine/data.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import type { CheckOptions } from "./options.ts"

/** Everything that decides a verdict, apart from the build and the limits of the search, by its name for users. */
type Question = Readonly<Record<string, unknown>>

const listNames = (all: readonly { readonly name: string }[]): readonly string[] => all.map(({ name }) => name)

/** Each field of a scenario counts unless it is left out here, so a new one cannot be forgotten. */
export function describeQuestion(scenario: Scenario, request: CheckOptions): Question {
  const {
    file: _file,
    about: _about,
    notes: _notes,
    assumed: _assumed,
    source: _source,
    overrides: _set,
    ...stated
  } = scenario
  const {
    root: _root,
    run: _run,
    chosen: _chosen,
    asRead: _asRead,
    system,
    model,
    properties,
    allProperties,
    ...keys
  } = stated
  const question = {
    "--strict": request.strict,
    "--property": request.properties,
    "--goal": request.goal,
    "--deadlock": request.deadlock,
    "--verify": request.search.verify === true,
    "--module": system.extension?.source?.digest,
    model: [system.name, listNames(model.actions)],
    ...keys,
    properties: [listNames(properties), listNames(allProperties)],
  }
  return JSON.parse(JSON.stringify(question))
}

/** A hash of data, whatever the order of its keys. */
export const hashData = (data: unknown): string =>
  createHash("sha256").update(toCanonicalJson(data)).digest("hex").slice(0, 32)
