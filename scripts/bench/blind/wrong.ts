import { parseArgs } from "node:util"
import { systems } from "../../../properties/systems.ts"
import { ruleChoices } from "../../../src/formats/spec/choices.ts"
import { isForTuning } from "../halves.ts"
import { report } from "../report.ts"
import { generalScenarios } from "./examine.ts"
import { examineAll } from "./examine-all.ts"

/** Measures how many choices with the label `wrong` a check with default options finds: `npm run bench -- wrong`. */
const { values, positionals: named } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", default: "1" },
    tuning: { type: "boolean", default: false },
  },
})

// A choice that several models have is tried in the first of these.
const all = ["transactions", "zookeeper", "kraft", "cluster"].flatMap((model) =>
  systems
    .filter(({ name }) => name === model)
    .flatMap(ruleChoices)
    .flatMap(({ id, values, labels }) =>
      values.filter((value) => labels?.[value] === "wrong").map((value) => `${id}=${value}`),
    )
    .map((id) => ({ id, scenario: generalScenarios[model] ?? model })),
)
const sample = all
  .filter((one) => one === all.find(({ id }) => id === one.id))
  .filter((one) => (named.length > 0 ? named.includes(one.id) : isForTuning(one) === values.tuning))
const results = await examineAll(sample, ({ id, scenario }) => [id, values.seed, scenario])
const missed = sample.filter((one) => results.get(one)?.seconds == null).map(({ id }) => `\`${id}\``)
const found = sample.length - missed.length
const share = `Found: ${found} of ${sample.length} (${Math.round((100 * found) / sample.length)} %).`
report("wrong", `${share} Not found: ${missed.join(", ") || "none"}.\n\nSeed ${values.seed}.`)
