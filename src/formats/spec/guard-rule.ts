/**
 * Calls the function with which a user has replaced a rule of the model, and protects the search from its errors. The
 * function gets the input of the decision and the original rule, and the user's own state if there is one.
 */
import { sameData } from "../../engine/data.ts"
import { explainNotPlain } from "../../engine/intern.ts"
import { describeValue } from "../../engine/return-values.ts"
import { QuorateError, shouldPropagate } from "../../support/errors.ts"

export type RuleFunction = (input: unknown, original: (input: unknown) => unknown, own?: unknown) => unknown

/** Results that are kept to detect an impure function. One that is impure shows it long before this limit. */
const resultsMax = 10_000

/**
 * Wraps a user's rule for one model. The wrapper takes the input as JSON text, so that the rule gets a copy. The
 * engines cache results and replay steps, so a verdict is true only if the function is pure. Fails with BAD_MODEL if
 * the function throws, changes its argument, or returns two results for one input. The model validates the result.
 */
export function guardRule(
  name: string,
  rule: RuleFunction,
): (inputText: string, original: Parameters<RuleFunction>[1], ownText?: string) => unknown {
  const results = new Map<string, string>()
  return (inputText, original, ownText) => {
    const allInput = ownText === undefined ? inputText : `${inputText}, and your state ${ownText}`
    const fail = (problem: string, cause?: unknown): QuorateError =>
      new QuorateError("BAD_MODEL", `rule ${name}: ${problem}. Its input was ${allInput}`, { cause })
    // Outside strict mode, a write to a frozen object is ignored without an error. So the rule gets a copy, which is compared.
    const copy: unknown = JSON.parse(inputText)
    const own: unknown = ownText && JSON.parse(ownText)
    let result: unknown
    try {
      result = rule(copy, (given = copy) => original(given), own)
    } catch (cause) {
      if (shouldPropagate(cause)) throw cause
      throw fail(`it threw ${String(cause)}`, cause)
    }
    if (explainNotPlain(copy, "input") !== null || JSON.stringify(copy) !== inputText)
      throw fail("it changed its argument. Change a copy instead, for example with toSorted() or { ...input }")
    if (JSON.stringify(own) !== ownText) throw fail("it changed your state, which only an action can do")
    // The rejection of an async rule would otherwise end the process before the message is printed.
    if (result instanceof Promise) result.catch(() => {})
    if (explainNotPlain(result, "result") !== null)
      throw fail(`it returned ${describeValue(result)}, which is not a valid decision`)
    const resultText = JSON.stringify(result)
    const earlier = results.get(allInput) ?? resultText
    if (earlier !== resultText)
      throw fail(
        `it returned ${earlier} and then ${resultText} for the same input. A rule may depend only on its input`,
      )
    if (results.size < resultsMax) results.set(allInput, resultText)
    return result
  }
}

/** Whether a rule differs from its original on an invented input. That input may be impossible, so an error is no bug of the rule. */
export function differsOnInvented(rule: RuleFunction, input: unknown, original: Parameters<RuleFunction>[1]): boolean {
  try {
    return !sameData(
      original(input),
      rule(input, (given = input) => original(given)),
    )
  } catch {
    return false
  }
}

/** The fields that a rule reads from its input by name. A copy such as `{ ...input }` reads all of them, and does not count. */
export function listReadFields(rule: RuleFunction, input: object, originalResult: unknown): readonly string[] {
  const read = new Set<string>()
  let copied: string | undefined
  // A spread asks for each key's descriptor just before it reads the value. So a read that directly follows such a
  // request is part of a copy.
  const watched = new Proxy(structuredClone(input), {
    getOwnPropertyDescriptor(target, key) {
      copied = String(key)
      return Reflect.getOwnPropertyDescriptor(target, key)
    },
    get(target, key) {
      if (key !== copied) read.add(String(key))
      copied = undefined
      return Reflect.get(target, key)
    },
  })
  // The rule gets the stored result in place of the original rule, which may read a state that no longer exists.
  try {
    rule(watched, () => originalResult)
  } catch {
    // A rule that cannot work with a proxy, as with structuredClone, is shown with the fields that it has read until then.
  }
  return [...read]
}
