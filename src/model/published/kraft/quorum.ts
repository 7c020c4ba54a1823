import { majority } from "../../quorum/index.ts"
import type { KraftConfig } from "./config.ts"
import type { KraftServerId } from "./state.ts"

export const isQuorum = (members: readonly KraftServerId[], { servers, quorum }: KraftConfig): boolean =>
  members.length >= (quorum === "majority" ? majority(servers) : Math.ceil(servers / 2))
