// The engines show a model's code views, which record what it reads. A view is built once, and its contents change from state to state.
// Code that remembers an answer by the identity of an object, as with a WeakMap, would get the answer of an earlier state.
//
// So each call gets a proxy of its own for each view. That takes a little time, which a model with `components` does not pay.
// For such a model, exhaustive/sampling/kept-views.ts looks for that code.

import { QuorateError } from "../support/errors.ts"

export class ViewLender {
  readonly isOn: boolean
  /** Counts the calls. A proxy is valid during one. */
  loan = 0
  /** Set while code runs again, because it has passed a proxy to `structuredClone`. */
  avoidsProxies = false

  constructor(isOn: boolean) {
    this.isOn = isOn
  }

  /** Runs code that gets views. */
  call<T>(run: () => T): T {
    if (!this.isOn) return run()
    this.loan += 1
    try {
      return run()
    } catch (error) {
      if (!isCloneError(error)) throw error
    }
    this.loan += 1
    this.avoidsProxies = true
    try {
      return run()
    } finally {
      this.avoidsProxies = false
    }
  }

  /** Returns a function that gives the view to the running call. `place` names it in errors. */
  lending<V extends object>(view: V, place: string): () => V {
    if (!this.isOn) return () => view
    let lent = view
    let loan = -1
    return () => {
      if (loan !== this.loan) lent = this.avoidsProxies ? copyGetters(view) : new Proxy<V>(view, new Loan(this, place))
      loan = this.loan
      return lent
    }
  }
}

export const lenderFor = ({ components }: { readonly components?: object }): ViewLender =>
  new ViewLender(components === undefined)

/** A new object with the getters of a view. Like a proxy it has its own identity, and unlike one it can be cloned. It is slow to make. */
const copyGetters = <V extends object>(view: V): V =>
  Object.preventExtensions(
    Object.defineProperties(Array.isArray(view) ? [] : {}, Object.getOwnPropertyDescriptors(view)),
  ) as V

class Loan implements ProxyHandler<object> {
  private readonly lender: ViewLender
  private readonly loan: number
  private readonly place: string

  constructor(lender: ViewLender, place: string) {
    this.lender = lender
    this.loan = lender.loan
    this.place = place
  }

  get(view: object, name: string | symbol): unknown {
    if (this.loan !== this.lender.loan) throw keptViewError(this.place)
    return (view as Record<string | symbol, unknown>)[name]
  }
}

export const keptViewError = (place: string): QuorateError =>
  new QuorateError("BAD_MODEL", `${place} was kept and read later; read it only within the function that receives it`)

/** Whether `structuredClone` has caused an error. In Jest, that error is of another realm. */
export function isCloneError(error: unknown): boolean {
  const { name, cause } = Object(error) as Partial<Error>
  return name === "DataCloneError" || (cause !== undefined && isCloneError(cause))
}
