/** Returns a whole number from 0 up to `count`, which is not included. */
export type SeededChoice = (count: number) => number

/** The same numbers every time, for choices that no option should change. This is the generator of Park and Miller. */
export function newSeededChoice(): SeededChoice {
  const modulus = 2 ** 31 - 1
  let state = 1
  return (count) => {
    state = (state * 48_271) % modulus
    return Math.floor((state / modulus) * count)
  }
}
