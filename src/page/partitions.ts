// A diagram of several partitions names one in each sentence and fact: `broker 1 appends r1 (orders-0)`.

/** The partitions that a text names in parentheses, as in `(orders-0)`. */
export const findPartitions = (text: string): readonly string[] => text.match(/(?<=\()[^\s()]+-\d+(?=\))/g) ?? []

/** A text in parts, so that each name of a partition is a part of its own. */
export const splitAtPartitions = (text: string): readonly string[] => text.split(/((?<![^\s(])[^\s(),;:]+-\d+\b(?!-))/)
