import type * as z from "zod"
import { omitUndefined } from "../../../support/collections.ts"
import { QuorateError } from "../../../support/errors.ts"
import { parseFields } from "./fields.ts"
import { badHistory, type History, type HistoryHeader } from "./history.ts"

/** The settings of the checker: the `config` of the header, and over it what the user gives. */
export function readSettings<C>(
  { name, settings }: { readonly name: string; readonly settings: z.ZodType<C> },
  history: History,
  header: HistoryHeader,
  given: Readonly<Record<string, unknown>>,
): C {
  const config = { ...header.config, ...omitUndefined(given) }
  const parsed = parseFields(settings, config)
  if (parsed.success) return parsed.data
  const message = parsed.says("config")
  if (!parseFields(settings, header.config).success) throw badHistory(history, 1, message)
  throw new QuorateError("USAGE", `${history.name} is a history of ${name}: ${message}`)
}
