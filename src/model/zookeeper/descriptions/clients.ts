import type { Happening } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import type { ZkClient } from "../state.ts"
import { type Scene, when } from "./words.ts"

/** To which server each client connects, and what it believes. */
export const clientNews = ({ before, after, called }: Scene): readonly Happening[] =>
  Object.entries(after.zkClients).flatMap(([name, is]) =>
    newsOf(before.zkClients[name] ?? is, is, called).map((does) => ({ who: formatProcess(name), does })),
  )

function newsOf(was: ZkClient, is: ZkClient, called: string): readonly string[] {
  const isAway = is.phase === "disconnected" && was.server !== null && is.alive
  return [
    ...when(is.phase === "connecting" && was.phase !== "connecting", `connects to ${called} ${is.server}`),
    ...when(isAway, `loses its connection to ${called} ${was.server}`),
    ...when(is.holdsLock === true && !was.holdsLock, "believes that it holds the lock"),
    ...when(was.holdsLock === true && !is.holdsLock, "releases the lock"),
  ]
}
