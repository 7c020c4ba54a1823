import { createHash } from "node:crypto"

const hashOf = (text: string): Buffer => createHash("sha256").update(text).digest()

interface Named {
  readonly id: string
}

/** The search may be tuned on the half with an even hash. Figures come from the other half. */
export const isForTuning = ({ id }: Named): boolean => (hashOf(id)[0] ?? 0) % 2 === 0

/** The items in an order that depends only on the seed and their ids. */
export const shuffled = <T extends Named>(items: readonly T[], seed: string): readonly T[] =>
  items
    .map((item) => ({ item, hash: hashOf(`${seed} ${item.id}`) }))
    .sort((a, b) => a.hash.compare(b.hash))
    .map(({ item }) => item)
