// Packs rows into as few bits as possible, because the stored rows are most of a search's memory. With widths of 1, 2
// and 0 bits, the row [1, 3, 0] fits into three bits of one word. No component spans two words, and widths only grow.

/**
 * How the numbers of a row are packed into words of 32 bits. Each component has as many bits as its values need. A
 * component that never changed has none.
 */
export interface RowLayout {
  /** Words of a packed row. */
  readonly words: number
  /** The components that have bits. */
  readonly used: Int32Array
  /** By component: its word, how far its bits are shifted in that word, and the largest number that fits. */
  readonly word: Int32Array
  readonly shift: Int32Array
  readonly most: Int32Array
}

/**
 * Lays out components with these widths in bits. The widest come first, and each goes into the first word that has
 * room.
 */
export function newLayout(widths: ArrayLike<number>): RowLayout {
  const slots = Array.from({ length: widths.length }, (_, slot) => slot)
  const word = new Int32Array(widths.length)
  const shift = new Int32Array(widths.length)
  const most = new Int32Array(widths.length)
  const filled: number[] = []
  const widthOf = (slot: number) => widths[slot] as number
  const used = slots.filter((slot) => widthOf(slot) > 0)
  for (const slot of used.toSorted((a, b) => widthOf(b) - widthOf(a) || a - b)) {
    const width = widthOf(slot)
    const fits = filled.findIndex((bits) => bits + width <= 32)
    const at = fits === -1 ? filled.length : fits
    if (fits === -1) filled.push(0)
    word[slot] = at
    shift[slot] = filled[at] as number
    most[slot] = 2 ** width - 1
    filled[at] = (filled[at] as number) + width
  }
  return { words: filled.length, used: Int32Array.from(used), word, shift, most }
}

/** The bits for a component with so many values, and for a quarter more. */
const widthFor = (values: number): number =>
  values <= 1 ? 0 : Math.min(31, Math.ceil(Math.log2(values + (values >> 2))))

/**
 * Widths in which the present numbers of values fit. Components that are nearly full also get more bits, so that the
 * next relayout comes later.
 */
export function growWidths(widths: ArrayLike<number>, counts: readonly number[]): Int32Array {
  return Int32Array.from(counts, (count, slot) => Math.max(widths[slot] ?? 0, widthFor(count)))
}

/** The bits that each component has. */
export const widthsOf = ({ most }: RowLayout): Int32Array => most.map((largest) => 32 - Math.clz32(largest))

/** A layout in which the present numbers of values fit. */
export const growLayout = (layout: RowLayout, counts: readonly number[]): RowLayout =>
  newLayout(growWidths(widthsOf(layout), counts))

/** Unpacks a row. Components without bits are not written, so they must be 0 in `row`. */
export function unpack({ used, word, shift, most }: RowLayout, words: Int32Array, at: number, row: Int32Array): void {
  for (let i = 0; i < used.length; i += 1) {
    const slot = used[i] as number
    row[slot] = ((words[at + (word[slot] as number)] as number) >>> (shift[slot] as number)) & (most[slot] as number)
  }
}

/** Packs a row. The caller has checked with `most` that every number fits. */
export function pack(
  { used, words: length, word, shift }: RowLayout,
  row: Int32Array,
  words: Int32Array,
  at: number,
): void {
  words.fill(0, at, at + length)
  for (let i = 0; i < used.length; i += 1) {
    const slot = used[i] as number
    const to = at + (word[slot] as number)
    words[to] = (words[to] as number) | ((row[slot] as number) << (shift[slot] as number))
  }
}

/**
 * Converts packed rows from one layout to another. `source` and `target` must not overlap. `step` has the words of one
 * record in the source and in the target, of which the first `head` are copied unchanged.
 */
export function repack(
  from: RowLayout,
  to: RowLayout,
  source: Int32Array,
  target: Int32Array,
  count: number,
  step: { readonly from: number; readonly to: number; readonly head: number },
): void {
  const row = new Int32Array(to.word.length)
  for (let i = 0; i < count; i += 1) {
    const a = i * step.from
    const b = i * step.to
    for (let word = 0; word < step.head; word += 1) target[b + word] = source[a + word] as number
    unpack(from, source, a + step.head, row)
    pack(to, row, target, b + step.head)
  }
}
