import type { Fields } from "./log-events.ts"
import type { JepsenOperation } from "./operation.ts"

/** Whether an operation is about a register, and not a transaction. */
export const isOnRegister = ({ f, value }: JepsenOperation): boolean =>
  f === "write" || f === "cas" || (f === "read" && !(Array.isArray(value) && value.some(Array.isArray)))

/** `jepsen.independent` puts a key before the value, as in `[3 nil]` or `[3 [1 2]]`. */
export function hasKeys(operations: readonly JepsenOperation[]): boolean {
  const [one] = operations.filter(({ f, value }) => f !== "cas" || (Array.isArray(value) && Array.isArray(value[1])))
  return one !== undefined && Array.isArray(one.value)
}

/** Our event for an operation on a register. Clojure's `nil` is a value here: the register is empty. */
export function registerEvent({ process, type, f, value, error }: JepsenOperation, isKeyed: boolean): Fields {
  const [key, data] = isKeyed && Array.isArray(value) ? value : [undefined, value]
  const [from, to] = f === "cas" && Array.isArray(data) ? data : [undefined, data]
  const isShown = type === "invoke" ? f !== "read" : type === "ok" && f === "read"
  return {
    process,
    type,
    f,
    ...(key !== undefined && type === "invoke" && { key: String(key) }),
    ...(isShown && { value: to ?? "nil" }),
    ...(isShown && f === "cas" && { from: from ?? "nil" }),
    ...(error !== undefined && error !== null && { error: JSON.stringify(error) }),
  }
}
