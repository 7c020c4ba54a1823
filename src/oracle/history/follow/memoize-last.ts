/** Remembers the result for the last state and choice. Both are compared by identity. */
export function memoizeLast<S, C, Result>(compute: (state: S, choice: C) => Result): (state: S, choice: C) => Result {
  let last: { readonly state: S; readonly choice: C; readonly result: Result } | undefined
  return (state, choice) => {
    if (last?.state !== state || last.choice !== choice) last = { state, choice, result: compute(state, choice) }
    return last.result
  }
}
