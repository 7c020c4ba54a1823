/** The operations of a client, with the names and fields of a history. */
export type ZooKeeperWireOperation = WriteOperation | ReadOperation | MultiOperation

export type WriteOperation =
  | {
      readonly f: "create"
      readonly path: string
      readonly value: string | null
      readonly ephemeral?: boolean
      readonly sequential?: boolean
    }
  | { readonly f: "set"; readonly path: string; readonly value: string | null; readonly version?: number }
  | { readonly f: "delete"; readonly path: string; readonly version?: number }

export type CheckOperation = { readonly f: "check"; readonly path: string; readonly version: number }

export interface ReadOperation {
  readonly f: "get" | "exists" | "children" | "sync"
  readonly path: string
  readonly watch?: boolean
  /** Everything has healed, and the session is new and has synced. */
  readonly final?: boolean
}

export interface MultiOperation {
  readonly f: "multi"
  readonly operations: readonly (WriteOperation | CheckOperation)[]
}

export const opcodes = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getAcl: 6,
  setAcl: 7,
  getChildren: 8,
  sync: 9,
  ping: 11,
  getChildren2: 12,
  check: 13,
  multi: 14,
  create2: 15,
  checkWatches: 17,
  removeWatches: 18,
  createContainer: 19,
  createTtl: 21,
  auth: 100,
  setWatches: 101,
  setWatches2: 105,
  addWatch: 106,
  closeSession: -11,
} as const

export type Opcode = keyof typeof opcodes

/** The newer requests to use. Their responses have a stat too, but some servers lack them. */
export interface OpcodeVariants {
  readonly create2?: boolean
  readonly getChildren2?: boolean
}

export function opcodeOf(
  { f }: ZooKeeperWireOperation | CheckOperation,
  { create2, getChildren2 }: OpcodeVariants,
): Opcode {
  if (f === "create") return create2 ? "create2" : f
  if (f === "children") return getChildren2 ? "getChildren2" : "getChildren"
  return f === "get" || f === "set" ? `${f}Data` : f
}
