import type { Happening } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import type { ZkClient } from "../state.ts"
import { phraseIf, type ZkStepContext } from "./format.ts"

/** To which server each client connects, and what it believes. */
export const describeClientChanges = ({ before, after, serverLabel }: ZkStepContext): readonly Happening[] =>
  Object.entries(after.zkClients).flatMap(([name, is]) =>
    describeClientChange(before.zkClients[name] ?? is, is, serverLabel).map((does) => ({
      who: formatProcess(name),
      does,
    })),
  )

function describeClientChange(was: ZkClient, is: ZkClient, serverLabel: string): readonly string[] {
  const isAway = is.phase === "disconnected" && was.server !== null && is.alive
  return [
    ...phraseIf(is.phase === "connecting" && was.phase !== "connecting", `connects to ${serverLabel} ${is.server}`),
    ...phraseIf(isAway, `loses its connection to ${serverLabel} ${was.server}`),
    ...phraseIf(is.holdsLock === true && !was.holdsLock, "believes that it holds the lock"),
    ...phraseIf(was.holdsLock === true && !is.holdsLock, "releases the lock"),
  ]
}
