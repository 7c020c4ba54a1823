type Fields = Readonly<Record<string, unknown>>

/** A response to a request. It is right if it has all these fields with these values. */
export type VectorResponse = Fields & { readonly type: "ok" | "fail" }

/** A request of a client, with every response that a correct system can give. */
export interface RequestVector extends Fields {
  /** The client, as in Jepsen's histories. */
  readonly process: number
  /** The name of the operation, such as `fetch`. */
  readonly f: string
  readonly allowed: readonly VectorResponse[]
}

/** Something that happens to a server. The next request is sent once the system serves again. */
export interface FaultVector {
  readonly fault: "restart"
  readonly of: "leader" | "follower"
}

export type TestVector = RequestVector | FaultVector

export interface VectorOptions {
  readonly seed: number
  /** How many requests and faults. */
  readonly steps: number
}
