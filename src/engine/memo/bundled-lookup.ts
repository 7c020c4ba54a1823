// Answers all queries of a memo for one row at once, such as the guards of every action.
//
// Each query has a decision tree (decision-tree.ts), but walking hundreds of trees for each row would be slow. If fifty
// guards all begin by reading `brokers.1`, their root nodes form one bundle. One look-up with that component's value
// then yields the answers that are settled, and the bundles of the nodes that must read more. Bundles are built on
// demand from the trees, and are all dropped when a tree is removed.

import { BundleTable, bundleWords } from "./bundle-table.ts"
import { DecisionTree, missingNode } from "./decision-tree.ts"
import { doubleCapacity, IntList } from "./int-list.ts"
import { NotDeterministicError, type QueryLookup, type RowQueries } from "./queries.ts"

/**
 * A result says what follows when a component has a certain number. 0 means that it is not known yet, and 1 that no
 * answers follow. A negative result is a single bundle to visit next. Any other result is an index into `results`,
 * where a list of answers and a list of bundles begin.
 */
const noAnswers = 1

/**
 * Most queries are settled by one or two components. So all tree nodes that read the same component are grouped into a
 * bundle, and a single look-up resolves the whole bundle. It yields the answers, and the bundles to visit next.
 *
 * A query runs only where its tree has no branch for the numbers in the row. The look-up gives the same answers as the
 * queries as long as these are deterministic and read the row only through the recorder.
 */
export function newBundledLookup({ count, evaluate, onConflict, recall }: RowQueries): QueryLookup {
  const trees = Array.from({ length: count }, () => new DecisionTree())
  const treeOf = (query: number): DecisionTree => trees[query] as DecisionTree
  const counts = { evaluations: 0, lookUps: 0, nodes: 0 }
  const evaluationsOf = new Float64Array(count)
  const table = new BundleTable()
  const results = new IntList()
  /** Pairs of a query and a node. Those of a bundle end where `memberEnds` says, and begin where the bundle before it ends. */
  const members = new IntList()
  const memberEnds = new IntList()
  /** The same pairs for the result that is being built: what remains of each query after one component was looked up. */
  const remaining = new IntList()
  const allQueries = Array.from({ length: count }, (_, query) => query)
  /** The results before anything is read: for all queries, and for some. */
  let start = 0
  const starts = new Map<readonly number[], number>()
  /**
   * Set once a tree was removed. The bundles then refer to nodes that are gone, so the look-up clears them and
   * restarts.
   */
  let isStale = false
  let stack: Int32Array = new Int32Array(64)
  /** Drops all bundles. Bundle 0 and the results 0 and 1 have special meanings, so placeholders take these indices. */
  function clear(): void {
    table.clear()
    table.add(0)
    results.length = 0
    results.push(0, 0)
    members.length = 0
    memberEnds.length = 0
    memberEnds.add(0)
    start = 0
    starts.clear()
    isStale = false
  }

  function insert(query: number, read: readonly number[], numbers: readonly number[], answer: number): void {
    const tree = treeOf(query)
    const sizeBefore = tree.size
    if (tree.insert(read, numbers, answer)) counts.nodes += tree.size - sizeBefore
    else onConflict(query, new NotDeterministicError(query))
  }

  /** Adds the branch of a node to `remaining`, or without a node the root. Returns false if there is none yet. */
  function takeBranch(query: number, node: number, number: number): boolean {
    const tree = treeOf(query)
    const next = node === missingNode ? tree.root : tree.follow(node, number)
    if (next === missingNode) return false
    // A leaf holds the complement of its answer. The answer 0 means "nothing", so it is left out.
    if (tree.wordAt(next) === ~0) return true
    remaining.add(query)
    remaining.add(next)
    return true
  }

  /** Like `takeBranch`, but runs the query if the branch is missing. That can remove trees, and so set `isStale`. */
  function findBranch(query: number, node: number, number: number, row: Int32Array): void {
    if (takeBranch(query, node, number)) return
    recall(query)
    if (isStale || takeBranch(query, node, number)) return
    counts.evaluations += 1
    evaluationsOf[query] = (evaluationsOf[query] as number) + 1
    const { answer, read } = evaluate(query, row)
    const numbers = read.map((position) => row[position] ?? 0)
    insert(query, read, numbers, answer)
    if (!isStale) takeBranch(query, node, number)
  }

  const remainingWordAt = (at: number): number =>
    treeOf(remaining.all[at] as number).wordAt(remaining.all[at + 1] as number)

  /** Groups the remaining nodes into bundles, and stores them with the answers as a result. */
  function storeResult(): number {
    if (remaining.length === 0) return noAnswers
    const result = results.length
    results.add(0)
    for (let at = 0; at < remaining.length; at += 2) if (remainingWordAt(at) < 0) results.add(~remainingWordAt(at))
    const bundlesAt = results.length
    results.all[result] = bundlesAt - result - 1
    results.add(0)
    for (let bundle = takeBundle(); bundle !== 0; bundle = takeBundle()) results.add(bundle)
    results.all[bundlesAt] = results.length - bundlesAt - 1
    // A result without answers and with one bundle is not stored in `results`. It is the negative number of that bundle.
    if (results.all[result] !== 0 || results.all[bundlesAt] !== 1) return result
    results.length = result
    return -(results.all[bundlesAt + 1] as number)
  }

  /** Moves the first remaining node, and all that read the same position, into a new bundle. 0 if only answers remain. */
  function takeBundle(): number {
    const { length } = remaining
    let position = -1
    remaining.length = 0
    for (let at = 0; at < length; at += 2) {
      const word = remainingWordAt(at)
      if (word < 0) continue
      if (position < 0) position = word
      const list = word === position ? members : remaining
      list.add(remaining.all[at] as number)
      list.add(remaining.all[at + 1] as number)
    }
    if (position < 0) return 0
    memberEnds.add(members.length)
    return table.add(position)
  }

  const membersEnd = (bundle: number): number => memberEnds.all[bundle / bundleWords] as number

  /** Builds and stores the result of a bundle for a number that it has not seen yet. */
  function resolve(bundle: number, number: number, row: Int32Array): number {
    remaining.length = 0
    for (let at = membersEnd(bundle - bundleWords); at < membersEnd(bundle); at += 2) {
      findBranch(members.all[at] as number, members.all[at + 1] as number, number, row)
      if (isStale) return noAnswers
    }
    const result = storeResult()
    table.set(bundle, number, result)
    return result
  }

  /** The result for some queries before anything is read. */
  function startOf(queries: readonly number[], row: Int32Array): number {
    if (queries === allQueries) {
      if (start === 0) start = begin(queries, row)
      return start
    }
    const known = starts.get(queries)
    if (known !== undefined) return known
    const result = begin(queries, row)
    starts.set(queries, result)
    return result
  }

  function begin(queries: readonly number[], row: Int32Array): number {
    remaining.length = 0
    for (const query of queries) {
      findBranch(query, missingNode, 0, row)
      if (isStale) return noAnswers
    }
    return storeResult()
  }

  /**
   * Follows all bundles for a row and returns the number of answers, or -1 where memoized answers were removed
   * meanwhile.
   */
  function lookUpBundles(row: Int32Array, queries: readonly number[]): number {
    let found = 0
    let depth = 0
    let result = startOf(queries, row)
    for (;;) {
      while (result < 0) result = resultFor(-result, row)
      if (isStale) return -1
      if (result !== noAnswers) {
        let at = result
        const { all } = results
        for (let left = all[at++] as number; left > 0; left -= 1) {
          if (found === forest.answers.length) forest.answers = doubleCapacity(forest.answers)
          forest.answers[found++] = all[at++] as number
        }
        for (let left = all[at++] as number; left > 0; left -= 1) {
          if (depth === stack.length) stack = doubleCapacity(stack)
          stack[depth++] = all[at++] as number
        }
      }
      if (depth === 0) return found
      result = resultFor(stack[--depth] as number, row)
    }
  }

  /** Looks up the component that a bundle reads. */
  function resultFor(bundle: number, row: Int32Array): number {
    // A row can be shorter than this position. `| 0` then turns undefined into the number 0.
    const number = (row[table.positionOf(bundle)] as number) | 0
    const result = table.get(bundle, number)
    return result === 0 ? resolve(bundle, number, row) : result
  }

  function visit(bundle: number, row: Int32Array): boolean {
    if (isStale) clear()
    show(bundle === 0 ? startOf(allQueries, row) : resultFor(bundle, row))
    return !isStale
  }

  /**
   * Like `visit`, from the one number that the bundle reads. Returns false if a query would have to run. The kernel keeps the result,
   * so the table here does not.
   */
  function visitKnown(bundle: number, number: number): boolean {
    if (isStale) return false
    remaining.length = 0
    for (let at = membersEnd(bundle - bundleWords); at < membersEnd(bundle); at += 2)
      if (!takeBranch(members.all[at] as number, members.all[at + 1] as number, number)) return false
    const resultsBefore = results.length
    show(storeResult())
    results.length = resultsBefore
    return true
  }

  /** Copies a result to `answers` and `next`, where the kernel reads it after a visit. */
  function show(result: number): void {
    const { answers, next } = single
    answers.length = 0
    next.length = 0
    if (result < 0) next.add(-result)
    else if (result !== noAnswers) {
      let at = result
      for (let left = results.all[at++] as number; left > 0; left -= 1) answers.add(results.all[at++] as number)
      for (let left = results.all[at++] as number; left > 0; left -= 1) next.add(results.all[at++] as number)
    }
  }

  const positionOf = (bundle: number): number => table.positionOf(bundle)
  const single = {
    queries: count,
    version: 0,
    visit,
    visitKnown,
    answers: new IntList(),
    next: new IntList(),
    positionOf,
  }
  const forest: QueryLookup = {
    bundles: single,
    answers: new Int32Array(64),
    counts,
    evaluationsOf,
    lookUp(row, only = allQueries) {
      counts.lookUps += only === allQueries ? 1 : only.length / count
      for (;;) {
        if (isStale) clear()
        const found = lookUpBundles(row, only)
        if (found >= 0) return found
      }
    },
    forget(query) {
      counts.nodes -= treeOf(query).size
      treeOf(query).clear()
      isStale = true
      single.version += 1
    },
    insert,
    bytes: () => table.bytes() + 4 * results.all.length,
  }
  clear()
  return forest
}
