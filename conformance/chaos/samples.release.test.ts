import { expect, test } from "vitest"
import { isForRelease, samplePages } from "../../test/helpers/samples/read.ts"
import { compareSamples, runSamples } from "../../test/helpers/samples/run.ts"

test.each(samplePages.filter(isForRelease))(
  "the samples of %s run, and give the verdict that it shows (npm run generate -- samples PAGE)",
  async (page) => {
    const { shown, actual } = compareSamples(await runSamples(page))
    expect(shown).toEqual(actual)
  },
)
