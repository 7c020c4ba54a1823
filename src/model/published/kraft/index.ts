export { kraftConfig } from "./config.ts"
export { kraft } from "./model.ts"
export { type KraftServer, type KraftServerId, type KraftSpecEntry, type KraftState, serverIn } from "./state.ts"
