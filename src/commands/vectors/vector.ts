type Fields = Readonly<Record<string, unknown>>

/** An answer to a request. It is right if it has all these fields with these values. */
export type Answer = Fields & { readonly type: "ok" | "fail" }

/** A request of a client, with every answer that a correct system can give. */
export interface RequestVector extends Fields {
  readonly process: number
  readonly f: string
  readonly allowed: readonly Answer[]
}

/** Something that happens to a server. The next request is sent once the system serves again. */
export interface FaultVector {
  readonly fault: "restart"
  readonly of: "leader" | "follower"
}

export type Vector = RequestVector | FaultVector

export interface VectorOptions {
  readonly seed: number
  /** How many requests and faults. */
  readonly steps: number
}
