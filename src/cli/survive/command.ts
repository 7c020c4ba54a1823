import { most } from "../../survive/options.ts"
import { answersTo, reportOf, withPrintableErrors } from "../../survive/survive.ts"
import type { Context } from "../context.ts"
import { exitCodes } from "../exit.ts"
import { parse, wholeNumber } from "../input/arguments.ts"
import { pageFile, writePages } from "../print/page-file.ts"
import { surviveHelp } from "./help.ts"
import { surviveLines } from "./lines.ts"
import { survivePage } from "./page.ts"

/** `quorate survive [FILE…]`: which failures stop a cluster, and which lose a record. */
export const survive = (args: readonly string[], context: Context): number =>
  withPrintableErrors(() => answer(args, context))

function answer(args: readonly string[], { io, help }: Context): number {
  const { values, positionals } = parse("survive", args, {
    brokers: { type: "string" },
    replication: { type: "string" },
    "min-isr": { type: "string" },
    zookeeper: { type: "string" },
    controllers: { type: "string" },
    unclean: { type: "boolean" },
    racks: { type: "string" },
    kafka: { type: "string" },
    cluster: { type: "string" },
    "compose-profile": { type: "string", multiple: true },
    require: { type: "string", multiple: true },
    events: { type: "string" },
    all: { type: "boolean" },
    html: { type: "string" },
  })
  if (values.help === true) return help(surviveHelp)
  const html = pageFile(values.html)
  const answers = answersTo({
    files: positionals,
    composeProfiles: values["compose-profile"],
    require: values.require,
    events: wholeNumber("events", values.events, 1, most.events),
    brokers: wholeNumber("brokers", values.brokers, 1, most.brokers),
    replicationFactor: wholeNumber("replication", values.replication, 1, most.replicationFactor),
    minInsyncReplicas: wholeNumber("min-isr", values["min-isr"], 1, most.minInsyncReplicas),
    zookeeper: wholeNumber("zookeeper", values.zookeeper, 1, most.zookeeper),
    controllers: wholeNumber("controllers", values.controllers, 1, most.controllers),
    uncleanElection: values.unclean,
    racks: wholeNumber("racks", values.racks, 1, most.racks),
    kafka: values.kafka,
    cluster: values.cluster,
  })
  if (values.json === true) io.out(JSON.stringify(reportOf(answers), null, 2))
  else io.out(answers.map((one) => surviveLines(one, values.all === true, io).join("\n")).join("\n\n"))
  if (html !== undefined) writePages(html, answers.map(survivePage), io)
  const requirements = answers.flatMap(({ survival }) => survival.requirements)
  if (requirements.some(({ broken }) => broken !== null)) return exitCodes.violated
  return requirements.every(({ isMet }) => isMet) ? 0 : exitCodes.undecided
}
