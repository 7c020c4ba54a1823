import * as z from "zod"
import { callsOf } from "../../../oracle/strict/core/cases.ts"
import { type Call, type Command, commandsOf } from "../../../oracle/strict/core/feature.ts"
import { findNearest } from "../../../support/nearest.ts"
import { truncateLine } from "../../../support/text.ts"
import { type LiveSystem, models, ruleIn, rulesOf } from "../catalog.ts"
import type { SavedCase } from "../options.ts"

/** What a message says of a name that is not among the valid ones. */
function unknownName(name: string, valid: readonly string[], otherwise: string): string {
  const meant = findNearest(truncateLine(name, 100), valid)
  return `found ${truncateLine(name, 100) || "nothing"}; ${meant === undefined ? otherwise : `did you mean ${meant}?`}`
}

/** What is wrong with the id of a divergence, if anything is. */
export function mistakeInId(id: string, system: LiveSystem): string | undefined {
  const names = rulesOf([system]).map(({ name }) => name)
  const name = ruleIn(id)
  if (names.includes(name)) return undefined
  return `expected a rule of ${models[system].title}, ${unknownName(name, names, "quorate test --rules lists them")}`
}

export const idSchema = (system: LiveSystem): z.ZodType<string> =>
  z.string().superRefine((id, context) => {
    const message = mistakeInId(id, system)
    if (message !== undefined) context.addIssue({ code: "custom", message })
  })

/** No run has nearly as many calls. */
const mostCalls = 1000

/** A case has only calls that the model could have generated. Other fields, as those of a whole divergence, are ignored. */
export function caseSchema(system: LiveSystem): z.ZodType<SavedCase> {
  const commands = commandsOf(models[system].features)
  const call = z
    .object({ command: z.string(), age: z.int().min(0) })
    .catchall(z.union([z.string(), z.number(), z.boolean()]))
    .superRefine((given, context) => {
      for (const [key, message] of mistakesInCall(given, commands))
        context.addIssue({ code: "custom", path: [key], message })
    })
  const without = z.array(z.string().regex(/^\w+ v\d+$/, 'an API and its version, such as "JoinGroup v6"')).optional()
  return z.object({ id: idSchema(system), calls: z.array(call).max(mostCalls), without })
}

const drawAgain = "if another version of Quorate saved this case, find it again with this one"

function mistakesInCall(
  call: Call,
  commands: ReadonlyMap<string, Command<never>>,
): readonly (readonly [key: string, says: string])[] {
  const command = commands.get(call.command)
  if (command === undefined)
    return [
      ["command", `expected a command of the model, ${unknownName(call.command, [...commands.keys()], drawAgain)}`],
    ]
  const keys = ["command", "age", ...Object.keys(command.takes)]
  const extra = Object.keys(call).filter((key) => !keys.includes(key))
  const wrong = Object.entries(command.takes).flatMap(([key, values]) =>
    values.canShrinkWithoutContext(call[key]) ? [] : [key],
  )
  if (extra.length + wrong.length === 0 && !callsOf(call.command, command).canShrinkWithoutContext(call))
    wrong.push("age")
  return [
    ...extra.map(
      (key) => [key, `expected an argument of ${call.command}, ${unknownName(key, keys, drawAgain)}`] as const,
    ),
    ...wrong.map((key) => {
      const found = truncateLine(String(call[key] ?? "none"), 100)
      return [key, `expected a value that ${call.command} takes, found ${found}; ${drawAgain}`] as const
    }),
  ]
}
