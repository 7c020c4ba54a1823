import type { Happening, Story } from "../../../engine/index.ts"
import type { ZooKeeperState } from "../state.ts"
import { clientNews } from "./clients.ts"
import { allColumns, legend, roleColumns, roleText } from "./columns.ts"
import { commits } from "./commits.ts"
import { deedOf } from "./deeds.ts"
import { epochNews, logNews, snapshotNews } from "./disk.ts"
import { roleNews, servingNews, voteNews } from "./elections.ts"
import { queueNews, treeNews } from "./memory.ts"
import { messagesOf, receipt } from "./messages.ts"
import { placeText } from "./place.ts"
import { proposalNews } from "./proposals.ts"
import { quietStep } from "./quiet-steps.ts"
import { reasonsOf } from "./reasons.ts"
import { answerNews, responseNews, sendingNews } from "./sendings.ts"
import { newLeaderNews, planNews } from "./synchronisation.ts"
import { type Scene, serverIds } from "./words.ts"

/** How an ensemble is described: what its servers are called, and whether transactions matter or only who leads. */
interface Telling {
  readonly called: string
  readonly detail: "transactions" | "roles"
}

/** What a trace of an ensemble shows: elections, epochs, and the way of each transaction to disk and memory. */
export const ensembleStory = ({ called, detail }: Telling): Story<ZooKeeperState> => ({
  summary: (state, where) => (detail === "roles" ? roleColumns(state, called) : allColumns(state, called, where)),
  happenings(before, after, step) {
    const scene = { before, after, step, called }
    const told = detail === "roles" ? roles(scene) : everything(scene)
    return told.length > 0 ? told : quietStep(scene)
  },
  messages: (state) => (detail === "roles" ? [] : messagesOf(state, called)),
  place: (state, where, property) => placeText(state, where, property, called),
  reasons: (state, where, property) => reasonsOf(state, where, property, called),
  legend,
})

/** What one server did in a step, as verbs with their objects. */
type News = (scene: Scene, id: number) => readonly string[]

/** In the order in which a server does these things. */
const allNews: readonly News[] = [
  roleNews,
  proposalNews,
  logNews,
  snapshotNews,
  queueNews,
  treeNews,
  epochNews,
  servingNews,
  voteNews,
  answerNews,
  responseNews,
  planNews,
  sendingNews,
  newLeaderNews,
]

const everything = (scene: Scene): readonly Happening[] => [
  ...deedOf(scene),
  ...receipt(scene),
  ...ofServers(scene, allNews),
  ...commits(scene),
  ...clientNews(scene),
]

const roles = (scene: Scene): readonly Happening[] => [
  ...deedOf(scene),
  ...ofServers(scene, [roleNews]),
  ...receipt(scene).map((one): Happening => ({ ...one, isMinor: true })),
]

/** A leader acts before its followers, where a step does both. */
function ofServers(scene: Scene, kinds: readonly News[]): readonly Happening[] {
  const leads = (id: number): boolean => roleText(scene.after, id) === "leads"
  const ids = serverIds(scene.after)
  const leadersFirst = [...ids.filter(leads), ...ids.filter((id) => !leads(id))]
  return leadersFirst.flatMap((id) => {
    const isElected = leads(id) && roleText(scene.before, id) !== "leads"
    const deeds = kinds.flatMap((news) => news(scene, id))
    return deeds.map((does) => ({ who: `${scene.called} ${id}`, does, ...(isElected && { isTurn: true as const }) }))
  })
}
