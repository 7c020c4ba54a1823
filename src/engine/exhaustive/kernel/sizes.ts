// Numbers that the kernel and the TypeScript around it must agree on. Both compilers read this file.

export const pageBytes = 65536
/** A link leads from a state to its parent. It has four bytes for the parent and two for the ordinal, so a page holds 65536 / 6. */
export const linksPerPage = 10922
/** The record of a batch has 16 words, so that it has a cache line of its own. */
export const batchWords = 16
/** States that the kernel looks up together. */
export const blockStates = 64
/** A column has a word and a byte for each state, and a flag. It fills whole cache lines. */
export const columnWords = 96
/** An ordinal has 16 bits. */
export const transitionsMax = 65536

/** Why a state was not expanded: there is no room for its successors, or a number does not fit into its bits. */
export const lacksRoom = 1
export const lacksBits = 2

/** Rows that are converted to another layout together. A multiple of 4. */
export const repackedAtOnce = 32
