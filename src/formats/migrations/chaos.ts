// The saved failures and the option files of `chaos`, as 0.6.0 and earlier knew them.

import { isRecord } from "../../support/collections.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import type { Migration } from "../stored/open.ts"

const renameFaults = (text: unknown): unknown =>
  typeof text === "string" ? text.replaceAll(/\b(lose|delay)-answer\b/g, "$1-response") : text

const mapItems = (given: unknown, change: (item: unknown) => unknown): unknown =>
  Array.isArray(given) ? given.map(change) : change(given)

/** Gives top-level keys their new names, unless the file has those too. Errors keep the lines of the old keys. */
function renameKeys(old: SpecDocument, names: Readonly<Record<string, string>>): SpecDocument {
  const { data } = old
  if (!isRecord(data)) return old
  const renamed = Object.entries(names).filter(([from, to]) => from in data && !(to in data))
  const kept = Object.entries(data).filter(([key]) => !Object.hasOwn(names, key))
  const toWritten = ([first, ...rest]: readonly (string | number)[]) =>
    first === undefined ? [] : [renamed.find(([, to]) => to === first)?.[0] ?? first, ...rest]
  return {
    ...old,
    data: Object.fromEntries([...kept, ...renamed.map(([from, to]) => [to, data[from]])]),
    place: (path, part) => old.place(toWritten(path), part),
    typed: (path) => old.typed(toWritten(path)),
  }
}

/**
 * The properties that `chaos` turns on automatically where it finds evidence for them. A failure of format 1 was found
 * with only the properties that it names, so the migration skips the others.
 */
const propertiesByEvidence = ["exactly-once", "order", "commits-catch-up"]

function migrateFailure(old: SpecDocument): SpecDocument {
  const document = renameKeys(old, { story: "timeline", promises: "properties", patience: "timeout" })
  const { data } = document
  // A failure with the key `zookeeper` needs only the new names.
  if (!isRecord(data) || data.zookeeper !== undefined) return document
  const named: readonly unknown[] = [data.properties].flat()
  const renameKind = (fault: unknown): unknown =>
    isRecord(fault) ? { ...fault, kind: renameFaults(fault.kind) } : fault
  return {
    ...document,
    data: {
      ...(!named.includes("same-as-baseline") && { expect: "any-output" }),
      skipProperties: propertiesByEvidence.filter((name) => !named.includes(name)),
      ...data,
      plan: mapItems(data.plan, renameKind),
      ...("skipFaults" in data && { skipFaults: mapItems(data.skipFaults, renameFaults) }),
    },
  }
}

export const failureMigrations: readonly Migration[] = [migrateFailure]

/** People write option files, so they get today's defaults. Only the names have changed. */
function migrateOptions(old: SpecDocument): SpecDocument {
  const document = renameKeys(old, { promise: "property", patience: "timeout" })
  const { data } = document
  if (!isRecord(data) || !isRecord(old.data)) return document
  const { property, promise } = old.data
  const faults = ["fault", "skip-fault"].filter((key) => key in data)
  return {
    ...document,
    data: {
      ...data,
      ...(property !== undefined && promise !== undefined && { property: [property, promise].flat() }),
      ...Object.fromEntries(faults.map((key) => [key, mapItems(data[key], renameFaults)])),
    },
    // `typed` gives a value as it stands in the file. For the changed keys it must give nothing, so that the new data counts.
    typed: (path) => (["property", ...faults].includes(String(path[0])) ? undefined : document.typed(path)),
  }
}

export const optionsMigrations: readonly Migration[] = [migrateOptions]
