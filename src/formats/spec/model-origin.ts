/**
 * Remembers which system and configuration have built a model, without adding a field to the model. A trace names these
 * two instead of storing the model. A model that a user has written gets a stand-in system, `custom/NAME`.
 */
import type { Model } from "../../engine/index.ts"
import { type OwnSettings, type SettingValues, toSettingsSchema } from "./own-settings.ts"
import { type System, system } from "./system.ts"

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

/** Stands for a model that no system builds. */
export const customOrigin = <S extends object>(model: Model<S>, settings?: OwnSettings): ModelOrigin => ({
  system: system({
    name: `${customModelPrefix}${model.name}`,
    about: `Your model ${model.name}`,
    config: toSettingsSchema(settings?.defaults ?? {}),
    model: (values: SettingValues) => (settings?.build(values).model ?? model) as Model<object>,
    properties: () => [],
  }),
  config: settings?.defaults ?? {},
})

export const isCustom = ({ name }: Pick<System, "name">): boolean => name.startsWith(customModelPrefix)

/** Whether a user has written its model, or added properties, rules or actions to it. */
export const hasOwnCode = (one: System): boolean => isCustom(one) || one.extension !== undefined

/** A user's model can be named without its prefix. It is listed last, so a built-in name keeps its meaning. */
export const lookUpSystem = (systems: readonly System[], wanted: unknown): System | undefined =>
  typeof wanted === "string"
    ? systems.find(({ name }) => name === wanted || name === customModelPrefix + wanted)
    : undefined
