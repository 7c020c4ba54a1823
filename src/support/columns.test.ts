import { expect, test } from "vitest"
import { colours } from "../../test/helpers/toy-io.ts"
import { alignColumns, formatLabelled } from "./columns.ts"

test("cells stand below each other, with or without colours, and no line ends in a space", () => {
  const stop = colours.bad("STOP")
  expect(
    alignColumns(
      [
        ["3", "go on", "kept"],
        ["10", stop, "LOST"],
        ["5", ""],
      ],
      { right: 1 },
    ),
  ).toEqual([" 3  go on  kept", `10  ${stop}   LOST`, " 5"])
})

test("a given width holds for its column, and a longer cell stays whole", () => {
  expect(
    alignColumns(
      [
        ["a", "b"],
        ["longer", "c"],
      ],
      { widths: [4], gap: " " },
    ),
  ).toEqual(["a    b", "longer c"])
})

test("a text beside a label wraps below itself", () => {
  const text = "one two three four five six"
  expect(formatLabelled("Note", 8, text, 24)).toEqual(["Note    one two three", "        four five six"])
  expect(formatLabelled("A long label", 8, text, 24)).toEqual([
    "A long label  one two",
    "        three four five",
    "        six",
  ])
})
