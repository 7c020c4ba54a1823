import { QuorateError } from "../../errors.ts"
import { readInputs } from "../../survive/files/read-inputs.ts"
import { failureIn, NotInCluster } from "../../survive/required-failure.ts"
import { type Question, survivalOf } from "../../survive/survival.ts"
import { type Understood, understand } from "../../survive/understand/understand.ts"
import { printable } from "../../trace/printable.ts"
import type { Context } from "../context.ts"
import { exitCodes } from "../exit.ts"
import { parse, wholeNumber } from "../input/arguments.ts"
import { pageFile, writePages } from "../print/page-file.ts"
import type { Answer } from "./answer.ts"
import { surviveHelp } from "./help.ts"
import { surviveLines } from "./lines.ts"
import { survivePage } from "./page.ts"

/** `quorate survive [FILE…]`: which failures stop a cluster, and which lose a record. */
export function survive(args: readonly string[], context: Context): number {
  try {
    return answer(args, context)
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
    // A message may quote a file.
    throw new QuorateError(error.code, error.message.split("\n").map(printable).join("\n"), { cause: error })
  }
}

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
  if (values.zookeeper !== undefined && values.controllers !== undefined)
    throw new QuorateError(
      "USAGE",
      "survive: expected --zookeeper or --controllers, found both: a cluster has one of them",
    )
  const html = pageFile(values.html)
  const events = wholeNumber("events", values.events, 1, 8) ?? 5
  const given = {
    brokers: wholeNumber("brokers", values.brokers, 1, 1_000),
    replicationFactor: wholeNumber("replication", values.replication, 1, 7),
    minInsyncReplicas: wholeNumber("min-isr", values["min-isr"], 1, 7),
    zookeeper: wholeNumber("zookeeper", values.zookeeper, 1, 7),
    controllers: wholeNumber("controllers", values.controllers, 1, 99),
    uncleanElection: values.unclean,
    racks: wholeNumber("racks", values.racks, 1, 7),
    kafka: values.kafka,
    cluster: values.cluster,
  }
  const clusters = understand(readInputs(positionals, { composeProfiles: values["compose-profile"] ?? [] }), given)
  const answers = clusters
    .map((cluster) => ({ cluster, requires: requiredOf(cluster, clusters.length, values.require ?? []) }))
    .map(({ cluster, requires }, index): Answer => {
      const title = clusters.length === 1 ? "" : `Cluster ${cluster.name} (${index + 1} of ${clusters.length})`
      return { ...cluster, title, survival: survivalOf(cluster.layout, { events, requires }) }
    })
  if (values.json === true) {
    const [first, ...otherClusters] = answers.map(({ name, survival, reading }) => ({
      name,
      ...survival,
      settings: reading,
    }))
    io.out(JSON.stringify({ ...first, otherClusters }, null, 2))
  } else io.out(answers.map((one) => surviveLines(one, values.all === true, io).join("\n")).join("\n\n"))
  if (html !== undefined) writePages(html, answers.map(survivePage), io)
  const requirements = answers.flatMap(({ survival }) => survival.requirements)
  if (requirements.some(({ broken }) => broken !== null)) return exitCodes.violated
  return requirements.every(({ isMet }) => isMet) ? 0 : exitCodes.undecided
}

/** A requirement is for every cluster of the input, so it must fit each of them. */
const requiredOf = ({ name, layout }: Understood, clusters: number, texts: readonly string[]): Question["requires"] =>
  texts.map((text) => {
    try {
      return [printable(text), failureIn(layout, text)]
    } catch (error) {
      if (!(error instanceof NotInCluster) || clusters === 1) throw error
      throw new QuorateError("USAGE", `cluster ${name}: ${error.message}. To ask about one cluster, add --cluster NAME`)
    }
  })
