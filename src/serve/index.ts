/** `quorate/serve`: only the served cluster, which loads faster than the whole library. */

export { type ServedCluster, startCluster } from "./library.ts"
export type * from "./types.ts"
