import { cachedDataVersionTag, deserialize, serialize } from "node:v8"
import { Script } from "node:vm"
import type { StartCache } from "../../support/start-cache.ts"
import { cacheFile } from "./cache-file.ts"

type Parsed = Map<string, { readonly text: string; readonly data: Buffer }>

/** Compiles a script with what earlier runs have left in the files that begin with `prefix`. `build` is the script's checksum. */
export function cachedScript(
  source: string,
  filename: string,
  prefix: string,
  build: number,
): { readonly script: Script; readonly cache: StartCache } {
  // V8 accepts compiled code only under the flags that were set when it was saved.
  const flags = cachedDataVersionTag()
  const codeFile = cacheFile(`${prefix}-${flags}.code`, build)
  const dataFile = cacheFile(`${prefix}.data`, build)
  const script = new Script(source, { filename, cachedData: codeFile.read() })
  let lacksCode = script.cachedDataRejected !== false
  let lacksData = false
  let parsed: Parsed | undefined

  function readParsed(): Parsed {
    const bytes = dataFile.read()
    return bytes === undefined ? new Map() : deserialize(bytes)
  }

  const cache: StartCache = {
    dataOf(file, text, parse) {
      parsed ??= readParsed()
      const known = parsed.get(file)
      if (known?.text === text) return deserialize(known.data)
      const data = parse()
      parsed.set(file, { text, data: serialize(data) })
      lacksData = true
      return data
    },
    save() {
      // A run that has read new files has probably compiled new functions too.
      if ((lacksCode || lacksData) && cachedDataVersionTag() === flags) codeFile.write(() => script.createCachedData())
      if (lacksData) dataFile.write(() => serialize(parsed))
      lacksCode = false
      lacksData = false
    },
  }
  return { script, cache }
}
