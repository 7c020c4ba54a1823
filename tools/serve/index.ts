/** `quorate/serve`: only the served cluster and ensemble, which load faster than the whole library. */

export type {
  CaughtRequest,
  Faults,
  LinkEnd,
  MessageFields,
  Moment,
  RequestWatcher,
  RunningTimeout,
  Trigger,
  Undo,
} from "./faults/types.ts"
export { type ServedCluster, type ServedListener, startCluster, startEnsemble } from "./library.ts"
export type * from "./types.ts"
export type * from "./zookeeper/types.ts"
