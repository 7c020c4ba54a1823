// Packs, unpacks, hashes and compares single rows in the kernel, as ../../parts/row-layout.ts packs them in TypeScript.
// An unpacked row has four bytes for each component, so a component is identified by its byte offset: its slot times 4.

/** Where a packed row has the number of a component's value. ../components.ts writes these records. */
@unmanaged
export class Component {
  /** Of the word in a packed row, in bytes. */
  word: usize
  shift: u32
  /** The largest number that fits. */
  most: u32
  /** By number of the value: 64 bits of hash. */
  hashes: usize
}

/** A layout lists the components that have bits. */
@unmanaged
export class Layout {
  /** By slot. */
  components: usize
  /** From here to `usedEnd`: the offsets of those components in a row. */
  used: usize
  usedEnd: usize
  /** Of a packed row. */
  bytes: usize
}

/** The component that has this offset in a row. A `Component` has 16 bytes, which is 4 times as many as a slot. */
export function componentAt(components: usize, offset: usize): Component {
  return changetype<Component>(components + (offset << 2))
}

export function hashOf(component: Component, value: u32): u64 {
  return load<u64>(component.hashes + (value << 3))
}

/** Components without bits are not written, so they must be 0 in `row`. */
export function unpack(layout: Layout, packed: usize, row: usize): void {
  const components = layout.components
  for (let at = layout.used, end = layout.usedEnd; at < end; at += 4) {
    const offset = load<usize>(at)
    const component = componentAt(components, offset)
    store<u32>(row + offset, (load<u32>(packed + component.word) >> component.shift) & component.most)
  }
}

/** Whether each number in a row of so many bytes fits into its bits. */
export function fits(layout: Layout, row: usize, bytes: usize): bool {
  for (let offset: usize = 0; offset < bytes; offset += 4)
    if (load<u32>(row + offset) > componentAt(layout.components, offset).most) return false
  return true
}

/** The caller has checked that every number fits. */
export function pack(layout: Layout, row: usize, packed: usize): void {
  const components = layout.components
  for (let at: usize = 0, end = layout.bytes; at < end; at += 4) store<u32>(packed + at, 0)
  for (let at = layout.used, end = layout.usedEnd; at < end; at += 4) {
    const offset = load<usize>(at)
    const component = componentAt(components, offset)
    const word = packed + component.word
    store<u32>(word, load<u32>(word) | (load<u32>(row + offset) << component.shift))
  }
}

export function hashRow(layout: Layout, row: usize): u64 {
  const components = layout.components
  let hash: u64 = 0
  for (let at = layout.used, end = layout.usedEnd; at < end; at += 4) {
    const offset = load<usize>(at)
    hash ^= hashOf(componentAt(components, offset), load<u32>(row + offset))
  }
  return hash
}

/** Rows are short, and `memory.copy` calls out of WebAssembly. */
export function copyWords(to: usize, from: usize, bytes: usize): void {
  for (let at: usize = 0; at < bytes; at += 4) store<u32>(to + at, load<u32>(from + at))
}

/** Compares vectors from the end of the rows. The last one may reach before a row, where there is always memory. */
export function areEqual(one: usize, other: usize, bytes: usize): bool {
  let left = bytes
  let difference: u32 = 0
  for (; left > 16; left -= 16) difference |= differenceBefore(one + left, other + left)
  difference |= differenceBefore(one + left, other + left) >> (16 - u32(left))
  return difference === 0
}

/** A bit for each of the 16 bytes before two addresses. It is set where they differ. */
function differenceBefore(one: usize, other: usize): u32 {
  return i8x16.bitmask(i8x16.eq(v128.load(one - 16), v128.load(other - 16))) ^ 0xffff
}
