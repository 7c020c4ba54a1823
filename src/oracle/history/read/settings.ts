import type * as z from "zod"
import { QuorateError } from "../../../support/errors.ts"
import { parsedFields } from "./fields.ts"
import { badHistory, type Header, type History } from "./history.ts"

/** The settings of the checker: the `config` of the header, and over it what the user gives. */
export function settingsOf<C>(
  { name, settings }: { readonly name: string; readonly settings: z.ZodType<C> },
  history: History,
  header: Header,
  given: Readonly<Record<string, unknown>>,
): C {
  const overrides = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined))
  const config = { ...header.config, ...overrides }
  const parsed = parsedFields(settings, config)
  if (parsed.success) return parsed.data
  const says = parsed.says("config")
  if (!parsedFields(settings, header.config).success) throw badHistory(history, 1, says)
  throw new QuorateError("USAGE", `${history.name} is a history of ${name}: ${says}`)
}
