import { majority } from "../../quorum/index.ts"
import type { ZabConfig } from "./config.ts"
import type { ReceivedFrom, ZabServerId } from "./state.ts"

export function quorumSize({ servers, quorum }: Pick<ZabConfig, "servers" | "quorum">): number {
  if (quorum === "majority") return majority(servers)
  return quorum === "half" ? Math.ceil(servers / 2) : 1
}

/** The servers from which a leader has received a type of message, whether it is still connected to them or not. */
export const sidsOf = (received: ReceivedFrom): ZabServerId[] => Object.keys(received).map(Number)

/** The servers among them that are still connected. */
export const connectedOf = (received: ReceivedFrom): ZabServerId[] =>
  sidsOf(received).filter((sid) => received[sid]?.connected === true)

/** Whether a leader has received a type of message from a quorum. */
export const isFormed = (received: ReceivedFrom, config: Pick<ZabConfig, "servers" | "quorum">): boolean =>
  Object.keys(received).length >= quorumSize(config)
