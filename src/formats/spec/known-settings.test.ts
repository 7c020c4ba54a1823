import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { choicesAt, shapeOf, shapesAt } from "../../support/shape.ts"

const settings = systems.flatMap(({ name, config, knownSettings = [] }) =>
  // The many settings that are only named differ in nothing but their part.
  knownSettings
    .filter((one, index) => one.is !== undefined || one.in !== knownSettings[index - 1]?.in)
    .map((setting) => ({ model: name, shape: shapeOf(config), setting })),
)

test.each(settings.map((one) => [one.model, one.setting.in, one.setting.name, one] as const))(
  "%s, %s: %s names a part and a setting that there are, with their values",
  (_model, _part, _name, { shape, setting }) => {
    const at = (path: string) => path.split(".")
    expect(shapesAt(shape, at(setting.in)).map(({ type }) => type)).toEqual(["object"])
    if (setting.is === undefined) return
    expect(shapesAt(shape, at(setting.is))).not.toEqual([])
    const booleans = shapesAt(shape, at(setting.is)).some(({ type }) => type === "boolean") ? [true, false] : []
    const items = [...booleans, ...choicesAt(shape, at(setting.is)), ...choicesAt(shape, [...at(setting.is), 0])]
    for (const value of Object.values(setting.values ?? {}).flat()) expect(items).toContain(value)
  },
)
