import { existsSync } from "node:fs"
import { faultLabel, faultNames, propertyNames } from "../../commands/chaos/catalogue.ts"
import { lockFaultNames } from "../../commands/chaos/locks/catalogue.ts"
import { type NoteCallback, readRecords } from "../../commands/chaos/options/records/file.ts"
import type { RecordSet } from "../../commands/chaos/options/records/topics.ts"
import type { UncheckedChaosOptions } from "../../commands/chaos/options/saved.ts"
import { expectations, restartPolicies } from "../../commands/chaos/options/schema.ts"
import { QuorateError } from "../../support/errors.ts"
import { duration, namesIn, oneOf, seedNumber, wholeNumber } from "../input/arguments.ts"
import { parseClusterOptions } from "../serve/options.ts"
import type { ChaosValues } from "./flags.ts"

/** The library's options for the flags that are set, except for the records. */
export function parseOptions(values: ChaosValues, isForLocks = false): UncheckedChaosOptions {
  const { topics, set, ...cluster } = parseClusterOptions(values)
  const among = <Name extends string>(
    flag: "property" | "promise" | "fault" | "skip-fault",
    valid: readonly Name[],
  ): readonly Name[] => (namesIn(values[flag]) ?? []).flatMap((name) => oneOf(flag, faultLabel(name), valid) ?? [])
  const faults = isForLocks ? lockFaultNames : faultNames.map(faultLabel)
  const olderTimeout = duration("patience", values.patience)
  const options: UncheckedChaosOptions = {
    ...cluster,
    topics: values.topic && topics,
    set: (values.set ?? values["set-file"]) && set,
    input: namesIn(values.input),
    output: namesIn(values.output),
    deadLetter: namesIn(values["dead-letter"]),
    load: values.load,
    results: values.results,
    processed: values.processed,
    env: values.env && Object.fromEntries(values.env.map(parseVariable)),
    beforeRun: values["before-run"],
    proxy: namesIn(values.proxy),
    servicePort: wholeNumber("service-port", values["service-port"], 1, 65_535),
    restart: oneOf("restart", values.restart, restartPolicies),
    startTimeout: duration("start-timeout", values["start-timeout"]),
    expect: oneOf("expect", values.expect, expectations),
    idField: values["id-field"],
    ignore: namesIn(values.ignore),
    allowOvercount: values["allow-overcount"],
    properties: (values.property ?? values.promise) && [
      ...among("property", propertyNames),
      ...among("promise", propertyNames),
    ],
    faults: values.fault && among("fault", ["default", ...faults]),
    skipFaults: values["skip-fault"] && among("skip-fault", faults),
    keepGoing: values["keep-going"],
    runs: wholeNumber("runs", values.runs, 1),
    budget: duration("budget", values.budget),
    seed: seedNumber(values.seed),
    parallel: wholeNumber("parallel", values.parallel, 1, 64),
    slow: duration("slow", values.slow),
    outage: duration("outage", values.outage),
    timeout: duration("timeout", values.timeout) ?? olderTimeout,
    zookeeper: wholeNumber("zookeeper", values.zookeeper, 1, 7),
    instances: wholeNumber("instances", values.instances, 2, 9),
    leading: values.leading,
    overlap: duration("overlap", values.overlap),
    logs: values.logs,
  }
  return withoutUnset(options)
}

/** So that spreading the options overrides only those that are set. */
export const withoutUnset = (options: UncheckedChaosOptions): UncheckedChaosOptions =>
  Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined))

function parseVariable(text: string): readonly [name: string, value: string] {
  const [, name, value = ""] = /^([^\s=]+)=(.*)$/s.exec(text) ?? []
  if (name) return [name, value]
  throw new QuorateError("USAGE", `--env: expected NAME=VALUE, such as BROKERS={brokers}, found ${text}`)
}

/** Reads `FILE` or `TOPIC=FILE`. A file's own name may have an equals sign too. */
export function readRecordSet(given: string, note: NoteCallback, pathOf = (file: string): string => file): RecordSet {
  const match = existsSync(pathOf(given)) ? null : /^([\w.-]+)=(.+)$/.exec(given)
  const [, topic, file = given] = match ?? []
  return { topic, file: pathOf(file), records: readRecords(pathOf(file), note) }
}
