/** `quorate/serve`: only the served cluster, which loads faster than the whole library. */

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
export { type ServedCluster, type ServedListener, startCluster } from "./library.ts"
export type * from "./types.ts"
