import { expect, test } from "vitest"
import { parseText, type SpecDocument } from "../../support/yaml/document.ts"
import { findKind } from "./file-kind.ts"
import { openStored } from "./open.ts"

const mark = (old: SpecDocument): SpecDocument => ({ ...old, data: { ...(old.data as object), migrated: true } })
const open = (text: string): unknown => openStored(parseText(text, "a.yaml"), "incident", [mark]).data

test.each(["model: a", "format: quorate-incident/1\nmodel: a"])("%j is migrated", (text) => {
  expect(open(text)).toEqual({ format: "quorate-incident/2", model: "a", migrated: true })
})

test("the newest format is not migrated", () => {
  expect(open("format: quorate-incident/2")).toEqual({ format: "quorate-incident/2" })
})

test.each([
  ["quorate-incident/10", ". A newer version of Quorate wrote this file. Upgrade Quorate to open it"],
  ["quorate-cases/1", ", which is the format of the cases of test"],
  ["quorate-incident/0", ""],
  ["2", ""],
])("the format %s is refused at its line", (name, advice) => {
  const message = `a.yaml:2:9: format: expected quorate-incident/2, found ${name}${advice}`
  expect(() => open(`model: a\nformat: ${name}`)).toThrow(expect.objectContaining({ code: "BAD_TRACE", message }))
})

test.each([
  [{ about: "a", events: [] }, "incident"],
  [{ steps: [] }, "trace"],
  [{ about: "a" }, "scenario"],
  [{ format: "quorate-implementation/1", events: [] }, "implementation"],
  [{ format: "quorate-incident/9" }, "incident"],
  [{ services: {} }, undefined],
  ["text", undefined],
])("%j is of the kind %s", (data, kind) => {
  expect(findKind(data)).toBe(kind)
})
