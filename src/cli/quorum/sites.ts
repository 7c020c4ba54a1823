import { isHierarchicalQuorum, type WeightedVoter } from "../../model/quorum/index.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatCount } from "../../support/text.ts"

/** The most servers at several sites: every set of them is tried. */
const serversMax = 15

/** How the servers of several sites decide together. The fields call a site a place. */
export interface SiteQuorum {
  readonly servers: number
  /** The number of servers in each place. */
  readonly places: readonly number[]
  /** The fewest servers that are a quorum. */
  readonly quorum: number
  /** So many servers may fail, whichever they are. */
  readonly failuresTolerated: number
  /** The places that may fail as a whole, by number. */
  readonly placesThatMayFail: readonly number[]
}

interface Votes {
  /** Whether each place is a group of ZooKeeper, so that a quorum needs a majority of the places. */
  readonly areGroups: boolean
  /** By the number of the server; 1 where nothing is said. */
  readonly weights: ReadonlyMap<number, number>
}

/** Reads `7=2,1=0`: server 7 counts twice, and server 1 not at all. */
export function parseWeights(text: string | undefined): ReadonlyMap<number, number> {
  const parts = text === undefined ? [] : text.split(",")
  return new Map(
    parts.map((part) => {
      const [, server, weight] = /^\s*([1-9]\d?)\s*[=:]\s*(\d{1,3})\s*$/.exec(part) ?? []
      if (server !== undefined) return [Number(server), Number(weight)] as const
      throw new QuorateError("USAGE", `--weights: expected server=weight, such as 7=2, found ${part}`)
    }),
  )
}

/** What can fail where servers stand at several sites, such as `2+2+1`. */
export function computeSiteQuorum(text: string, { areGroups, weights }: Votes): SiteQuorum {
  const places = text.split("+").map(Number)
  const servers = places.reduce((sum, size) => sum + size, 0)
  if (servers > serversMax)
    throw new QuorateError("USAGE", `quorum: expected at most ${serversMax} servers at several sites, found ${servers}`)
  const odd = [...weights.keys()].find((id) => id > servers)
  if (odd !== undefined)
    throw new QuorateError("USAGE", `--weights: expected servers from 1 to ${servers}, found ${odd}`)
  const siteOf = places.flatMap((size, index) => Array.from({ length: size }, () => index + 1))
  const voters: readonly WeightedVoter<number>[] = siteOf.map((site, index) => ({
    id: index + 1,
    group: areGroups ? site : 1,
    weight: weights.get(index + 1) ?? 1,
  }))
  const isQuorum = (members: readonly number[]): boolean => isHierarchicalQuorum(members, voters)
  // All subsets of the servers. Each bit of a number says whether one server is a member.
  const sets = Array.from({ length: 2 ** servers }, (_, bits) =>
    voters.map(({ id }) => id).filter((id) => (bits & (1 << (id - 1))) !== 0),
  )
  const sizes = (wanted: boolean) => sets.filter((set) => isQuorum(set) === wanted).map((set) => set.length)
  return {
    servers,
    places,
    quorum: Math.min(...sizes(true)),
    failuresTolerated: Math.max(0, servers - Math.max(...sizes(false)) - 1),
    placesThatMayFail: places
      .map((_, index) => index + 1)
      .filter((site) => isQuorum(voters.filter((_voter, index) => siteOf[index] !== site).map(({ id }) => id))),
  }
}

/** A `SiteQuorum` in one line. */
export function formatSiteQuorum({
  servers,
  places,
  quorum,
  failuresTolerated,
  placesThatMayFail,
}: SiteQuorum): string {
  const all = places.length
  const few = placesThatMayFail.join(" or ")
  let which = `only site ${few} may fail`
  if (placesThatMayFail.length === all) which = "any one site may fail"
  else if (placesThatMayFail.length === 0) which = "no site may fail"
  const any = formatCount(failuresTolerated, "server")
  return `${places.join("+")}: ${quorum} of ${servers} servers can decide, any ${any} may fail; ${which}`
}
