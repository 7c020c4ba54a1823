export { type Kip966Config, kip966Config } from "./config.ts"
export { kip966 } from "./model.ts"
export { isApPending } from "./replica.ts"
export { brokerIn, type Kip966BrokerId, type Kip966State, leoOf } from "./state.ts"
