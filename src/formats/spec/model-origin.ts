import type { System } from "./system.ts"

/** The system and the configuration that build a model. */
export interface ModelOrigin {
  readonly system: System
  readonly config: unknown
}

const origins = new WeakMap<object, ModelOrigin>()

/** Returns the model, and remembers how to build it again. */
export function withOrigin<M extends object>(model: M, origin: ModelOrigin): M {
  origins.set(model, origin)
  return model
}

/** Undefined for a model that a user has written or changed. */
export const originOf = (model: object): ModelOrigin | undefined => origins.get(model)

/** Begins the `model` of a trace whose model exists only in a user's code. */
export const customModelPrefix = "custom/"
