import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { stringify } from "yaml"
import { packageRoot } from "../src/support/package-root.ts"
import { listCurrentBugs, planReproduction } from "./obstacles.ts"

/** `npm run generate -- obstacles` writes into the entries of current bugs why they cannot be staged. It keeps what real servers did. */
for (const bug of listCurrentBugs().filter(({ real }) => real === undefined || real.is === "cannot be staged")) {
  const staging = planReproduction(bug)
  if ("because" in staging) write(bug.id, staging.because)
  else {
    console.error(
      `${bug.id} can be staged. Run \`quorate replay ${bug.id} --real\`, and write its answer under \`real\`.`,
    )
    process.exitCode = 1
  }
}

function write(id: string, because: string): void {
  const path = join(packageRoot, "spec/bugs", `${id}.yaml`)
  const before = readFileSync(path, "utf8")
  const real = stringify({ real: { is: "cannot be staged", because } }, { lineWidth: 140, blockQuote: "folded" })
  const key = /^real:.*\n(?: .*\n)*/m
  const after = key.test(before) ? before.replace(key, () => real) : before + real
  if (after === before) return
  writeFileSync(path, after)
  console.log(`${id}: written`)
}
