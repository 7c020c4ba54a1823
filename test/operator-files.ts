import { readOperatorFile } from "../src/survive/files/read-file.ts"
import { type Given, understand } from "../src/survive/files/understand.ts"
import { fileIn, toyRoot } from "./toy-io.ts"

const root = toyRoot()
let files = 0

/** What the texts mean, each as a file of its own. */
export function meaning(texts: readonly (string | Uint8Array)[], given: Given = {}) {
  const described = texts.map((text) => {
    files += 1
    return readOperatorFile(fileIn(root, `file-${files}`, text))
  })
  return understand(described, given)
}
export const clusterIn = (...texts: (string | Uint8Array)[]) => meaning(texts).kinds[0].cluster
