import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { parse } from "yaml"
import { systems } from "../../properties/systems.ts"
import { commands } from "../../test/helpers/all-commands.ts"
import { fileIn, quorate, toyDemonstration, toyRoot } from "../../test/helpers/toy-io.ts"
import { packageRoot } from "../support/package-root.ts"

const text = "\u001b[31mred\u001b]0;title\u0007\u009b"
const root = toyRoot()
const changed = (name: string, more: object) =>
  fileIn(
    root,
    `${text}${name}`,
    JSON.stringify({ ...parse(readFileSync(join(packageRoot, "test/released", name), "utf8")), ...more }),
  )
const trace = changed("kip-101.yaml", { says: text })

test.each([
  ["check", changed("ensemble.yaml", { about: text }), "--depth", "1"],
  ["replay", trace],
  ["replay", trace, "--mermaid"],
  ["replay", trace, "--json"],
  ...[...commands.keys()].map((name) => [name, `--${text}`]),
])("escape codes stay text in %s, also beside our own colours", (...argv) => {
  const { out, err } = quorate(packageRoot, argv, { hasColour: true }, toyDemonstration, systems)
  expect(out + err).toContain("red")
  for (const code of ["\u001b[31mred", "\u001b]", "\u0007", "\u009b"]) expect(out + err).not.toContain(code)
})
