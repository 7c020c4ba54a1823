import { expect, test } from "vitest"
import type { Io } from "../io.ts"
import { formatNameList } from "./name-lines.ts"

const names = ["first-name", "second-name", "third-name", "fourth-name"]
const io = { width: 44 } as Io

test("names that do not fit are counted", () => {
  expect(formatNameList("Seen", names, io, 1)).toEqual(["Seen: first-name, second-name and 2 more"])
  expect(formatNameList("Seen", names, io, 2)).toEqual(["Seen: first-name, second-name, third-name,", "  fourth-name"])
})

test("a title without names is left out", () => {
  expect(formatNameList("Seen", [], io)).toEqual([])
})
