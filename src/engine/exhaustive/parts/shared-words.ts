// Helpers for `Int32Array`s over a `SharedArrayBuffer` that can grow. A word is one 32-bit element. A view does not
// grow with its buffer, so a reader calls `refreshWords` to see what another thread has added.

/**
 * Creates words in shared memory, which can grow to `most`. Address space is reserved for all of them, but memory is needed only
 * for those in use.
 */
export const newSharedWords = (first: number, most: number = first): Int32Array =>
  viewWords(new SharedArrayBuffer(first * 4, most === first ? undefined : { maxByteLength: most * 4 }))

/**
 * Words for data that is dropped when memory runs out. V8 gives the memory of such a buffer back to the system, while that of
 * others stays with the process.
 */
export const newReturnableWords = (count: number): Int32Array =>
  viewWords(new SharedArrayBuffer(count * 4, { maxByteLength: count * 4 }))

/**
 * The words of a buffer at its present length. V8 reads a view of fixed length much faster than one that follows the length of
 * its buffer.
 */
export const viewWords = (buffer: ArrayBufferLike): Int32Array => new Int32Array(buffer, 0, buffer.byteLength / 4)

/** The same words, with those that another thread has added at the end. */
export const refreshWords = (words: Int32Array): Int32Array =>
  words.byteLength === words.buffer.byteLength ? words : viewWords(words.buffer)

/** The same words, and more of them: at least `least`. Undefined where there is no memory for them. */
export function growWords(words: Int32Array, least: number): Int32Array | undefined {
  const { buffer } = words
  const now = buffer.byteLength
  const wanted = least * 4
  if (wanted <= now) return refreshWords(words)
  if (!(buffer instanceof SharedArrayBuffer) || wanted > buffer.maxByteLength) return undefined
  try {
    buffer.grow(Math.min(Math.max(wanted, now * 2), buffer.maxByteLength))
  } catch {
    return undefined
  }
  return viewWords(buffer)
}
