// Finds the voters that cannot join their quorum because of a configuration error, such as a wrong id, host or port.
//
// A member is a process with its own list of voters (`entries`). A link is one member's address for one voter. An error
// is certain if nothing outside the input, such as DNS or a script, can make the configuration work. Otherwise it is
// only suspected.

import { escapeControlCharacters } from "../../../support/printable.ts"
import type { LayoutServer } from "../../layout.ts"
import type { Interpretation } from "../interpretation.ts"
import { checkLink, describeUnknownHosts, describeWrongTarget, leadsTo } from "./links.ts"
import {
  isApart,
  newCertainError,
  newSuspectedError,
  type QuorumConfigError,
  type QuorumMember,
  type VoterEntry,
} from "./member.ts"

/**
 * Compares the ids, hosts and ports of the voters with the processes of the input. A server with a certain mistake is
 * down. One with a suspected mistake is down in the worst case, so a verdict that needs it is undecided.
 */
export function applyConfigErrors(
  servers: readonly LayoutServer[],
  members: readonly QuorumMember[],
  interpretation: Interpretation,
): readonly LayoutServer[] {
  const links = new Map(
    servers.map(({ id, seat }) => [id, seat === undefined ? [] : linksTo(id, members, interpretation)]),
  )
  // A voter that others cannot reach may still connect to them. So only a quorum without any working link certainly
  // fails.
  const isSevered = [...links.values()]
    .flat()
    .every(({ isToItself, configError }) => (isToItself && members.length > 1) || configError?.isCertain)
  return servers.map((server) => {
    if (server.isDown) return server
    const owner = ownerOf(server.id, members)
    const link = links.get(server.id)?.find((one) => one.configError)?.configError
    const found = [
      checkSelector(server.id, owner, members),
      owner ? owner.configError : explainAbsence(server.id, members),
      link && { ...link, isCertain: link.isCertain && isSevered },
    ]
    const configError = found.find((one) => one?.isCertain) ?? found.find(Boolean)
    if (configError === undefined) return server
    const {
      place,
      says,
      isCertain,
      remedy = "correct the list of voters, or pass the files of all servers",
    } = configError
    interpretation.note(place, says, isCertain ? undefined : "reach of voters")
    if (isCertain) interpretation.reject(place, says, "correct this, so that the server can join its quorum")
    else {
      const option = server.kind === "zookeeper" ? "--zookeeper" : "--controllers"
      interpretation.guess("reach of voters", `${remedy}. If the quorum does form, add ${option} N`)
    }
    const isDown = isCertain || interpretation.pickExtreme(["reach of voters"], { worst: true })
    return isDown ? { ...server, isDown, configError: escapeControlCharacters(says) } : server
  })
}

/** Each member that lists a voter, with its entry for that voter. */
const viewsOf = (id: number, members: readonly QuorumMember[]): readonly (readonly [QuorumMember, VoterEntry])[] =>
  members.flatMap((from) => from.entries.filter((entry) => entry.id === id).map((entry) => [from, entry] as const))

/** The process that is a voter. Where its id does not tell, its address does. */
function ownerOf(id: number, members: readonly QuorumMember[]): QuorumMember | undefined {
  const views = viewsOf(id, members)
  const isListed = (to: QuorumMember): boolean => views.some(([from, entry]) => leadsTo(from, entry, to))
  const named = members.filter((one) => one.id === id)
  return (
    named.find(isListed) ??
    named[0] ??
    members.find((one) => one.id === undefined && one.process.network && isListed(one))
  )
}

/** The Service that should give a voter its address, but does not select its pod. */
function checkSelector(
  id: number,
  owner: QuorumMember | undefined,
  members: readonly QuorumMember[],
): QuorumConfigError | undefined {
  const [mismatch] = viewsOf(id, members).flatMap(([from, entry]) => {
    if (members.some((one) => leadsTo(from, entry, one))) return []
    const meant = owner ?? members.find(({ process }) => process.hosts?.includes(entry.host.split(".")[0] ?? ""))
    return meant?.process.network?.findSelectorMismatch?.(entry.host) ?? []
  })
  return mismatch && newSuspectedError(mismatch, mismatch.says, "correct the selector or the labels")
}

interface Link {
  readonly isToItself: boolean
  readonly configError: QuorumConfigError | undefined
}

function linksTo(id: number, members: readonly QuorumMember[], interpretation: Interpretation): readonly Link[] {
  const to = ownerOf(id, members)
  if (to === undefined) return []
  return viewsOf(id, members).map(([from, entry]) => ({
    isToItself: from === to,
    configError: checkLink(from, entry, to, members, interpretation),
  }))
}

/**
 * Why no process of the input is this voter. If the input has the files of single servers, they are assumed to stand
 * for the other servers too, so the voter has their error or none. A missing container is an error itself.
 */
function explainAbsence(id: number, members: readonly QuorumMember[]): QuorumConfigError | undefined {
  const views = viewsOf(id, members)
  const [from, entry] = views.find(([, { host }]) => host !== "localhost") ?? views[0] ?? []
  if (from === undefined || entry === undefined) return undefined
  const files = members.filter(({ process }) => process.network === undefined)
  if (files.length > 0) {
    const configError = files.find((one) => one.configError)?.configError
    return (
      configError && {
        ...configError,
        isCertain: files.every((one) => one.id === undefined && one.configError?.isCertain),
      }
    )
  }
  const other = members.find((one) => leadsTo(from, entry, one) && (isApart(one.process) || entry.host !== "localhost"))
  if (other === undefined) return newSuspectedError(entry, describeUnknownHosts(from, members))
  return other.configError?.isCertain ? other.configError : newCertainError(entry, describeWrongTarget(entry, other))
}
