/** The state after a transition, before the table knows it. Its packed row follows. ../batches.ts reads these records. */
@unmanaged
export class Successor {
  hash: u64
  parent: i32
  ordinal: u16
  /** How many states the row represents. */
  orbit: u16
  action: u32
  /** Its entry in the table, or 0 where the state was found earlier. */
  entry: usize
}

export const successorHead: usize = offsetof<Successor>()

export function rowOf(successor: Successor): usize {
  return changetype<usize>(successor) + successorHead
}
