// Validates the ids and the calls in files of saved cases and of known divergences.

import * as z from "zod"
import { findNearest } from "../../../src/support/nearest.ts"
import { truncateLine } from "../../../src/support/text.ts"
import { callArbitrary } from "../../strict/core/cases.ts"
import { type CommandCall, collectCommands, type StrictCommand } from "../../strict/core/feature.ts"
import { type LiveSystem, models, parseRuleName, selectRules } from "../catalog.ts"
import type { SavedCase } from "../options.ts"

/** What a message says of a name that is not among the valid ones. */
function describeUnknownName(name: string, valid: readonly string[], otherwise: string): string {
  const meant = findNearest(truncateLine(name, 100), valid)
  return `found ${truncateLine(name, 100) || "nothing"}; ${meant === undefined ? otherwise : `did you mean ${meant}?`}`
}

/** What is wrong with the id of a divergence, if anything is. */
export function validateId(id: string, system: LiveSystem): string | undefined {
  const names = selectRules([system]).map(({ name }) => name)
  const name = parseRuleName(id)
  if (names.includes(name)) return undefined
  return `expected a rule of ${models[system].title}, ${describeUnknownName(name, names, "quorate test --rules lists them")}`
}

export const idSchema = (system: LiveSystem): z.ZodType<string> =>
  z.string().superRefine((id, context) => {
    const message = validateId(id, system)
    if (message !== undefined) context.addIssue({ code: "custom", message })
  })

/** No run has nearly as many calls. */
const maxCalls = 1000

/**
 * A case has only calls that the model could have generated. Other fields, as those of a whole divergence, are ignored.
 */
export function caseSchema(system: LiveSystem): z.ZodType<SavedCase> {
  const commands = collectCommands(models[system].features)
  const call = z
    .object({ command: z.string(), age: z.int().min(0) })
    .catchall(z.union([z.string(), z.number(), z.boolean()]))
    .superRefine((given, context) => {
      for (const [key, message] of validateCall(given, commands))
        context.addIssue({ code: "custom", path: [key], message })
    })
  const without = z.array(z.string().regex(/^\w+ v\d+$/, 'an API and its version, such as "JoinGroup v6"')).optional()
  return z.object({ id: idSchema(system), calls: z.array(call).max(maxCalls), without })
}

const regenerateAdvice = "if another version of Quorate saved this case, find it again with this one"

function validateCall(
  call: CommandCall,
  commands: ReadonlyMap<string, StrictCommand<never>>,
): readonly (readonly [key: string, says: string])[] {
  const command = commands.get(call.command)
  if (command === undefined)
    return [
      [
        "command",
        `expected a command of the model, ${describeUnknownName(call.command, [...commands.keys()], regenerateAdvice)}`,
      ],
    ]
  const keys = ["command", "age", ...Object.keys(command.takes)]
  const extra = Object.keys(call).filter((key) => !keys.includes(key))
  // `takes` has a fast-check arbitrary for each argument, and `canShrinkWithoutContext` says whether it could have
  // generated a value.
  const wrong = Object.entries(command.takes).flatMap(([key, values]) =>
    values.canShrinkWithoutContext(call[key]) ? [] : [key],
  )
  // If each argument is valid but the whole call is not, only its age can be wrong.
  if (extra.length + wrong.length === 0 && !callArbitrary(call.command, command).canShrinkWithoutContext(call))
    wrong.push("age")
  return [
    ...extra.map(
      (key) =>
        [key, `expected an argument of ${call.command}, ${describeUnknownName(key, keys, regenerateAdvice)}`] as const,
    ),
    ...wrong.map((key) => {
      const found = truncateLine(String(call[key] ?? "none"), 100)
      return [key, `expected a value that ${call.command} takes, found ${found}; ${regenerateAdvice}`] as const
    }),
  ]
}
