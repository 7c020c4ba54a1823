export { zabConfig } from "./config.ts"
export { zab } from "./model.ts"
export { serverIn, type ZabProposal, type ZabServerId, type ZabState, type ZabTxn } from "./state.ts"
export { isSameTxn } from "./txns.ts"
