import { expect, test } from "vitest"
import { isForRelease, samplePages } from "../helpers/samples/read.ts"
import { compareSamples, runSamples } from "../helpers/samples/run.ts"

test.each(samplePages.filter((page) => !isForRelease(page)))(
  "the samples of %s run, and print what it shows (npm run generate -- samples PAGE)",
  async (page) => {
    const { shown, actual } = compareSamples(await runSamples(page))
    expect(shown).toEqual(actual)
  },
)
