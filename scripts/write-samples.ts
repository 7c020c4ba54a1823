// Runs the samples of the README and the guides, and rewrites their generated blocks: `npm run generate -- samples [PAGE…]`.
// An output that depends on timing differs in each run, so its page is rewritten only if you name it.
import { writeFileSync } from "node:fs"
import { basename, join } from "node:path"
import { packageRoot } from "../src/support/package-root.ts"
import { isForRelease, readPage, samplePages } from "../test/helpers/samples/read.ts"
import { generateCopies, runSamples } from "../test/helpers/samples/run.ts"

const named = process.argv.slice(2).map(findPage)

for (const page of named.length > 0 ? named : samplePages.filter((one) => !isForRelease(one))) {
  console.log(page)
  const generated = [...generateCopies(page), ...(await runSamples(page))]
  let markdown = readPage(page)
  // From the end, so that the offsets of the others stay right.
  for (const { sample, text } of generated.toSorted((a, b) => b.sample.offset - a.sample.offset))
    markdown = markdown.slice(0, sample.offset) + text + markdown.slice(sample.offset + sample.text.length)
  writeFileSync(join(packageRoot, page), markdown)
}

function findPage(name: string): string {
  const page = samplePages.find((path) => basename(path, ".md") === basename(name, ".md"))
  if (page === undefined) throw new Error(`expected README or the name of a guide, found ${name}`)
  return page
}
