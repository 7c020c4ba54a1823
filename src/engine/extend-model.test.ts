import { expect, test } from "vitest"
import { extendModel } from "./extend-model.ts"

test("added state does not replace a key of the model", () => {
  const model = { name: "lease", initial: { own: true }, actions: [] }
  expect(() => extendModel(model, { state: {}, actions: [] })).toThrow("the model lease has the key own")
})
