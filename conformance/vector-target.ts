import type { RequestVector } from "../tools/vectors/vector.ts"

/** A real system that requests are sent to. */
export interface VectorTarget {
  send(vector: RequestVector): Promise<Readonly<Record<string, unknown>>>
  restart(role: "leader" | "follower"): Promise<void>
  close(): Promise<void>
}
