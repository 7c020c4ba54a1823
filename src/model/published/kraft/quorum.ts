import { majority } from "../../quorum/index.ts"
import type { KraftConfig } from "./config.ts"
import type { KraftServerId } from "./state.ts"

/** Whether these servers are a majority. The mutant `half` accepts half of the servers, rounded up. */
export const isQuorum = (members: readonly KraftServerId[], { servers, quorum }: KraftConfig): boolean =>
  members.length >= (quorum === "majority" ? majority(servers) : Math.ceil(servers / 2))
