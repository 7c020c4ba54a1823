// A row needs one slot for each component, and the model's code can add components at any time. These helpers keep rows
// long enough. New slots are 0, which means that the component is absent.

/** Spare room in a row for components that appear while it is in use. */
const spareSlots = 1_024

/** Whether a row has room for all components, and for half of the spare ones that may appear before the next check. */
export const hasCapacity = (row: Int32Array, slots: number): boolean => slots + spareSlots / 2 <= row.length

/** A copy of a row with spare room. */
export function withCapacity(row: Int32Array, slots: number): Int32Array {
  const copy = new Int32Array(Math.max(row.length, slots + spareSlots))
  copy.set(row)
  return copy
}

/** The same row if it has so many components, or else a copy that has. */
export function withSlots(row: Int32Array, slots: number): Int32Array {
  if (row.length >= slots) return row
  const copy = new Int32Array(slots)
  copy.set(row)
  return copy
}
