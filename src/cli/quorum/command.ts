import { majority, tolerated } from "../../model/quorum/index.ts"
import { alignColumns } from "../../support/columns.ts"
import { QuorateError } from "../../support/errors.ts"
import type { CommandContext } from "../context.ts"
import { parse } from "../input/arguments.ts"
import { quorumHelp } from "./help.ts"
import { computeSiteQuorum, formatSiteQuorum, parseWeights } from "./sites.ts"

/** `quorate quorum N…`: majorities, and why an even number of servers gains nothing. */
export function quorum(args: readonly string[], { io, help }: CommandContext): number {
  const { values, positionals } = parse("quorum", args, { groups: { type: "boolean" }, weights: { type: "string" } })
  if (values.help === true) return help(quorumHelp)
  if (positionals.length === 0)
    throw new QuorateError("USAGE", "quorum: expected a number of servers, such as quorate quorum 3 4 5, found none")
  const votes = { areGroups: values.groups === true, weights: parseWeights(values.weights) }
  const siteArguments = positionals.filter((text) => /^[1-9]\d{0,2}(\+[1-9]\d{0,2})+$/.test(text))
  const counts = positionals.filter((text) => !siteArguments.includes(text)).map(parseServerCount)
  if (counts.length > 0 && (votes.areGroups || votes.weights.size > 0))
    throw new QuorateError("USAGE", `quorum: --groups and --weights are for servers at several sites, such as 3+3+1`)
  const places = siteArguments.map((text) => computeSiteQuorum(text, votes))
  if (values.json === true) io.out(JSON.stringify({ ensembles: [...counts.map(computeRow), ...places] }, null, 2))
  else
    for (const line of [...(counts.length === 0 ? [] : formatQuorumLines(counts)), ...places.map(formatSiteQuorum)])
      io.out(line)
  return 0
}

interface Row {
  readonly servers: number
  readonly quorum: number
  readonly failuresTolerated: number
  readonly why: string
}

function parseServerCount(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text)
  throw new QuorateError(
    "USAGE",
    `quorum: expected a whole number of servers from 1 to 999999999, found ${text}; for several sites, write 2+2+1`,
  )
}

const computeRow = (servers: number): Row => ({
  servers,
  quorum: majority(servers),
  failuresTolerated: tolerated(servers),
  why: explainQuorum(servers),
})

function explainQuorum(servers: number): string {
  const need = majority(servers)
  if (servers === 1) return "a single server is its own quorum: no failure is tolerated"
  if (servers % 2 === 1) return `any two groups of ${need} have a server in common`
  const half = servers / 2
  return `no better than ${servers - 1}: ${half} of ${servers} are not a majority, since the other ${half} could decide too`
}

/** The quorums of some ensembles, a line each. */
export function formatQuorumLines(servers: readonly number[]): readonly string[] {
  const rows = servers
    .map(computeRow)
    .map((row) => [row.servers, row.quorum, row.failuresTolerated, row.why].map(String))
  return alignColumns([["servers", "quorum", "failures tolerated"], ...rows], { right: 3 })
}
