import { majority, tolerated } from "../../model/quorum/index.ts"
import { alignColumns } from "../../support/columns.ts"
import { QuorateError } from "../../support/errors.ts"
import type { Context } from "../context.ts"
import { parse } from "../input/arguments.ts"
import { quorumHelp } from "./help.ts"
import { placesLine, placesOf, weightsIn } from "./places.ts"

/** `quorate quorum N…`: majorities, and why an even number of servers gains nothing. */
export function quorum(args: readonly string[], { io, help }: Context): number {
  const { values, positionals } = parse("quorum", args, { groups: { type: "boolean" }, weights: { type: "string" } })
  if (values.help === true) return help(quorumHelp)
  if (positionals.length === 0)
    throw new QuorateError("USAGE", "quorum: expected a number of servers, such as quorate quorum 3 4 5, found none")
  const votes = { areGroups: values.groups === true, weights: weightsIn(values.weights) }
  const apart = positionals.filter((text) => /^[1-9]\d{0,2}(\+[1-9]\d{0,2})+$/.test(text))
  const counts = positionals.filter((text) => !apart.includes(text)).map(servers)
  if (counts.length > 0 && (votes.areGroups || votes.weights.size > 0))
    throw new QuorateError("USAGE", `quorum: --groups and --weights are for servers at several sites, such as 3+3+1`)
  const places = apart.map((text) => placesOf(text, votes))
  if (values.json === true) io.out(JSON.stringify({ ensembles: [...counts.map(rowFor), ...places] }, null, 2))
  else for (const line of [...(counts.length === 0 ? [] : quorumLines(counts)), ...places.map(placesLine)]) io.out(line)
  return 0
}

interface Row {
  readonly servers: number
  readonly quorum: number
  readonly failuresTolerated: number
  readonly why: string
}

function servers(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text)
  throw new QuorateError(
    "USAGE",
    `quorum: expected a whole number of servers from 1 to 999999999, found ${text}; for several sites, write 2+2+1`,
  )
}

const rowFor = (servers: number): Row => ({
  servers,
  quorum: majority(servers),
  failuresTolerated: tolerated(servers),
  why: why(servers),
})

function why(servers: number): string {
  const need = majority(servers)
  if (servers === 1) return "a single server is its own quorum: no failure is tolerated"
  if (servers % 2 === 1) return `any two groups of ${need} have a server in common`
  const half = servers / 2
  return `no better than ${servers - 1}: ${half} of ${servers} are not a majority, since the other ${half} could decide too`
}

/** The quorums of some ensembles, a line each. */
export function quorumLines(servers: readonly number[]): readonly string[] {
  const rows = servers.map(rowFor).map((row) => [row.servers, row.quorum, row.failuresTolerated, row.why].map(String))
  return alignColumns([["servers", "quorum", "failures tolerated"], ...rows], { right: 3 })
}
