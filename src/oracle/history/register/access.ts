// The data that the register checker works on. Reads, writes and compare-and-sets are all accesses, which differ only
// in having a value that they must find (`from`), a value that they leave (`to`), or both. Times are line numbers.

/** An operation on a register, reduced to what the search needs. */
export interface RegisterAccess {
  /** The lines of the request and of its response. Without a response that says what happened, it is open for ever. */
  readonly request: number
  readonly answer: number
  /** The value that it must find. A write has none. */
  readonly from: string | undefined
  /** The value that it leaves. A read has none. */
  readonly to: string | undefined
  /** Whether it took effect between the two lines. */
  readonly effect: "certain" | "possible" | "refused"
  /** For reports. */
  readonly process: string
  readonly error: string | undefined
}

/** The history of one register. */
export interface RegisterHistory {
  /** Absent where the first value may be any. */
  readonly initial: string | undefined
  /** In the order of their requests. */
  readonly all: readonly RegisterAccess[]
}

/** The `answer` of an access without a response. It is not Infinity, because V8 would then allocate each line number as a float. */
export const never = 2 ** 30 - 1

/** The same access, if it may or may not have taken effect. Unlike a spread, this keeps the one shape that the search is compiled for. */
export const asPossible = (
  { request, answer, from, to, process, error }: RegisterAccess,
  changed?: Partial<Pick<RegisterAccess, "answer" | "from">>,
): RegisterAccess => ({ request, answer, from, to, effect: "possible", process, error, ...changed })

/** The accesses that took effect, in the order of their responses. */
export const listCertain = ({ all }: RegisterHistory): readonly RegisterAccess[] =>
  all.filter(({ effect }) => effect === "certain").sort((a, b) => a.answer - b.answer)

/** What is known after a line. A write whose response comes later may take effect, even if it is rejected then. */
export function truncateAt(line: number, { initial, all }: RegisterHistory): RegisterHistory {
  const begun = all.filter(({ request, answer, to }) => request <= line && (answer <= line || to !== undefined))
  return { initial, all: begun.map((one) => (one.answer <= line ? one : asPossible(one))) }
}
