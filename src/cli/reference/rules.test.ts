import { expect, test } from "vitest"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"

const bulb = `- id: lamp.bulb
  says: A bulb is made of glass.
  details: >-
    Glass breaks.

    Under \`plastic\` it melts.
  source: { document: The manual }
  also: [LAMP-1, LAMP-2]
  choice: bulb
  history:
    - { is: plastic, until: 2.0.0, see: LAMP-1 }
    - { is: plastic, from: 2.5.0, until: 3.0.0, see: LAMP-2 }
    - { is: plastic, from: 4.0.0, see: LAMP-3 }
  unnoticed: { plastic: It shines as well. }
  status: modelled
  coarse: It never melts.
  hides:
    - { see: LAMP-4, until: 2.0.0, says: It melted in the sun. }
    - { see: lamps/lamp#7, says: It melted in an oven. }
`

test("rules ID prints the rule, its details and what older versions did", () => {
  const root = toyRoot()
  fileIn(root, "spec/rules/lamp.yaml", bulb)
  expect(quorate(root, ["rules", "lamp.bulb"]).out.split("\n")).toEqual([
    "lamp.bulb",
    "  A bulb is made of glass.",
    "",
    "  Glass breaks.",
    "",
    "  Under `plastic` it melts.",
    "",
    "  status: modelled",
    "  choice: bulb, by default glass; other values: plastic",
    "  history: plastic until 2.0.0 (LAMP-1)",
    "  history: plastic from 2.5.0 until 3.0.0 (LAMP-2)",
    "  history: plastic from 4.0.0 (LAMP-3)",
    "  why plastic violates no property: It shines as well.",
    "  simplified: It never melts.",
    "  hides: LAMP-4 until 2.0.0: It melted in the sun.",
    "  hides: lamps/lamp#7: It melted in an oven.",
    "  source: The manual",
    "  also: LAMP-1, LAMP-2",
    "  file: spec/rules/lamp.yaml",
  ])
})

test("rules ID says where no hidden bug was found, and --json has what is hidden", () => {
  const root = toyRoot()
  const [shown] = bulb.split("  hides:")
  fileIn(root, "spec/rules/lamp.yaml", `${shown}  hides: none found\n`)
  expect(quorate(root, ["rules", "lamp.bulb"]).out).toContain("  hides: no published bug was found\n")
  fileIn(root, "spec/rules/lamp.yaml", bulb)
  expect(JSON.parse(quorate(root, ["rules", "lamp.bulb", "--json"]).out)).toMatchObject({
    rules: [{ hides: [{ see: "LAMP-4", until: "2.0.0", says: "It melted in the sun." }, { see: "lamps/lamp#7" }] }],
  })
})

test("rules prints one sentence for each rule", () => {
  const root = toyRoot()
  fileIn(root, "spec/rules/lamp.yaml", bulb)
  const { out } = quorate(root, ["rules"])
  expect(out).toContain("lamp.bulb\n  A bulb is made of glass.\n")
  expect(out).not.toContain("melts")
})
