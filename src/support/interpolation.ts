// Expands variables in a text as Docker Compose does: `$NAME`, `${NAME}`, and forms such as `${NAME:-default}`.

/** A text with the values of its variables. A variable without a value stays in it as `${NAME}`. */
export interface InterpolatedText {
  readonly value: string
  readonly isUnknown?: true
  /** A variable of the form `${NAME:?}` that has no value. */
  readonly required?: string
}

/** The variables of a project. The environment of this process is not among them: the files may be for another machine. */
export type VariableScope = (name: string) => InterpolatedText | undefined

/** Variables that double each other would fill the memory. A text that grows by more than this is unknown. */
const growthMax = 4096

/** An open `${NAME:-`, with the text before it. */
interface OpenExpansion {
  readonly before: InterpolatedText
  readonly name: string
  readonly operator: string
  /** The braces of its own text that are open. */
  braces: number
}

/** Puts in the variables, with defaults, alternatives and their nesting (compose-spec, `12-interpolation.md`). */
export function interpolate(text: string, scope: VariableScope): InterpolatedText {
  const open: OpenExpansion[] = []
  let done: InterpolatedText = { value: "" }
  const add = ({ value, isUnknown, required = done.required }: InterpolatedText): void => {
    done = {
      value: done.value + value,
      ...((isUnknown || done.isUnknown) && { isUnknown: true }),
      ...(required && { required }),
    }
  }
  // A token is `$$`, `$NAME`, `${NAME` with its `}` or its operator, a `${` without a name, plain text, or any other single character.
  for (const [token, plain, name, operator] of text.matchAll(
    /\$\$|\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)(\}|:?[-+?])|\$\{|[^${}]+|./gs,
  )) {
    const last = open.at(-1)
    const whole = plain ?? (operator === "}" ? name : undefined)
    if (whole !== undefined) add(scope(whole) ?? unknown(whole))
    else if (name !== undefined && operator !== undefined) {
      open.push({ before: done, name, operator, braces: 0 })
      done = { value: "" }
    } else if (token === "}" && last?.braces === 0) {
      const word = done
      done = last.before
      add(applyOperator(last, word, scope))
      open.pop()
    } else {
      if (last !== undefined && /^(\$?\{|\})$/.test(token)) last.braces += token === "}" ? -1 : 1
      add(token === "${" ? { value: token, isUnknown: true } : { value: token === "$$" ? "$" : token })
    }
    if (done.value.length > text.length + growthMax) return { value: "", isUnknown: true }
  }
  return open.length > 0 ? { value: "", isUnknown: true } : done
}

const unknown = (name: string): InterpolatedText => ({ value: `\${${name}}`, isUnknown: true })

/**
 * The value of an expansion, whose `word` is the text after the operator. `-` uses the word if the variable is unset,
 * and `+` if it is set. With `?`, an unset variable is unknown. After a colon, an empty variable counts as unset.
 */
function applyOperator(
  { name, operator }: OpenExpansion,
  word: InterpolatedText,
  scope: VariableScope,
): InterpolatedText {
  const found = scope(name)
  const set = operator.startsWith(":") && found?.value === "" && !found.isUnknown ? undefined : found
  if (operator.endsWith("+")) return set === undefined ? { value: "" } : word
  return set ?? (operator.endsWith("-") ? word : { ...unknown(name), required: name })
}
