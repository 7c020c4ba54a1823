import { escapeControlCharacters } from "../../../../support/printable.ts"
import type { Server } from "../../layout.ts"
import type { Findings } from "../findings.ts"
import { leadsTo, linkMistake, misdirected, unknownHosts } from "./links.ts"
import { certain, type Entry, isApart, type Member, type Mistake, suspected } from "./member.ts"

/**
 * Compares the ids, hosts and ports of the voters with the processes of the input. A server with a certain mistake is down. One with
 * a suspected mistake is down in the worst case, so a verdict that needs it is undecided.
 */
export function withMistakes(
  servers: readonly Server[],
  members: readonly Member[],
  findings: Findings,
): readonly Server[] {
  const links = new Map(servers.map(({ id, seat }) => [id, seat === undefined ? [] : linksTo(id, members, findings)]))
  // A voter that others cannot reach may still connect to them. So only a quorum without any working link certainly fails.
  const isSevered = [...links.values()]
    .flat()
    .every(({ isToItself, mistake }) => (isToItself && members.length > 1) || mistake?.isCertain)
  return servers.map((server) => {
    if (server.isDown) return server
    const owner = ownerOf(server.id, members)
    const link = links.get(server.id)?.find((one) => one.mistake)?.mistake
    const found = [
      owner ? owner.mistake : absence(server.id, members),
      link && { ...link, isCertain: link.isCertain && isSevered },
    ]
    const mistake = found.find((one) => one?.isCertain) ?? found.find(Boolean)
    if (mistake === undefined) return server
    const { place, says, isCertain } = mistake
    findings.note(place, says, isCertain ? undefined : "reach of voters")
    if (!isCertain) {
      const option = server.kind === "zookeeper" ? "--zookeeper" : "--controllers"
      findings.guess(
        "reach of voters",
        `correct the list of voters, or pass the files of all servers. If the quorum does form, add ${option} N`,
      )
    }
    const isDown = isCertain || findings.lean(["reach of voters"], { worst: true })
    return isDown ? { ...server, isDown, mistake: escapeControlCharacters(says) } : server
  })
}

/** Each member that lists a voter, with its entry for that voter. */
const viewsOf = (id: number, members: readonly Member[]): readonly (readonly [Member, Entry])[] =>
  members.flatMap((from) => from.entries.filter((entry) => entry.id === id).map((entry) => [from, entry] as const))

/** The process that is a voter. Where its id does not tell, its address does. */
function ownerOf(id: number, members: readonly Member[]): Member | undefined {
  const views = viewsOf(id, members)
  const isListed = (to: Member): boolean => views.some(([from, entry]) => leadsTo(from, entry, to))
  const named = members.filter((one) => one.id === id)
  return (
    named.find(isListed) ??
    named[0] ??
    members.find((one) => one.id === undefined && one.process.network && isListed(one))
  )
}

interface Link {
  readonly isToItself: boolean
  readonly mistake: Mistake | undefined
}

function linksTo(id: number, members: readonly Member[], findings: Findings): readonly Link[] {
  const to = ownerOf(id, members)
  if (to === undefined) return []
  return viewsOf(id, members).map(([from, entry]) => ({
    isToItself: from === to,
    mistake: linkMistake(from, entry, to, members, findings),
  }))
}

/** Why a voter has no process. The file of a single server stands for the others too, with its mistakes. */
function absence(id: number, members: readonly Member[]): Mistake | undefined {
  const views = viewsOf(id, members)
  const [from, entry] = views.find(([, { host }]) => host !== "localhost") ?? views[0] ?? []
  if (from === undefined || entry === undefined) return undefined
  const files = members.filter(({ process }) => process.network === undefined)
  if (files.length > 0) {
    const mistake = files.find((one) => one.mistake)?.mistake
    return mistake && { ...mistake, isCertain: files.every((one) => one.id === undefined && one.mistake?.isCertain) }
  }
  const other = members.find((one) => leadsTo(from, entry, one) && (isApart(one.process) || entry.host !== "localhost"))
  if (other === undefined) return suspected(entry, unknownHosts(from, members))
  return other.mistake?.isCertain ? other.mistake : certain(entry, misdirected(entry, other))
}
