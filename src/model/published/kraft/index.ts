export { kraftConfig } from "./config.ts"
export { kraft } from "./model.ts"
export { type Entry, type KraftServer, type KraftState, type ServerId, serverIn } from "./state.ts"
