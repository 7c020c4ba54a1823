export { type Kip966Config, kip966Config } from "./config.ts"
export { kip966 } from "./model.ts"
export { isApPending } from "./replica.ts"
export { type BrokerId, brokerIn, type Kip966State, leoOf } from "./state.ts"
