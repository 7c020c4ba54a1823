import { availableParallelism } from "node:os"

/** Works on as many items at once as there are cores. The results are in the order of the items. */
export async function onAllCores<T, R>(
  items: readonly T[],
  work: (item: T, index: number) => Promise<R>,
  cores: number = availableParallelism(),
): Promise<readonly R[]> {
  const results: R[] = []
  const queue = items.entries()
  const core = async (): Promise<void> => {
    for (const [index, item] of queue) results[index] = await work(item, index)
  }
  await Promise.all(Array.from({ length: cores }, core))
  return results
}
