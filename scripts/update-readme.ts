import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { packageRoot } from "../src/support/package-root.ts"
import { counterexample, proofBlock, quickBlocks, type ReadmeBlock, searchBlocks, withBlock } from "./readme-blocks.ts"

/** Rewrites the generated parts of the pages: `npm run generate -- readme`. With `tables`, only the quick ones, and with `proof` also the slowest. */
const picture = counterexample()
writeFileSync(join(packageRoot, picture.path), picture.text)
write(quickBlocks())
if (!process.argv.includes("tables")) write(await searchBlocks())
if (process.argv.includes("proof")) write([proofBlock()])

function write(blocks: readonly ReadmeBlock[]): void {
  for (const block of blocks) {
    const path = join(packageRoot, block.page)
    writeFileSync(path, withBlock(readFileSync(path, "utf8"), block))
  }
}
