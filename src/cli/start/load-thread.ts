// Starts a thread that `scripts/bundle.js` has built as a script, because Node 20 cannot cache the compiled code of an ES module.
import "node:os"
import "node:util"
import "node:perf_hooks"
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { setFlagsFromString } from "node:v8"
import { Script } from "node:vm"
import { workerData } from "node:worker_threads"
import { brotliDecompressSync, crc32 } from "node:zlib"
import { compileLate, compileQuickly, keepBytecode } from "../process/compiler.ts"
import type { WorkerInput } from "../process/messages.ts"
import { cachedScript } from "./cached-script.ts"

const thread = process.argv[2]
const filename = join(__dirname, `${thread}.cjs`)
const isPlain = existsSync(filename)
const stored = readFileSync(isPlain ? filename : `${filename}.br`)
const source = (isPlain ? stored : brotliDecompressSync(stored, { chunkSize: 2 ** 22 })).toString("latin1")

// Node's own modules load slowly once a flag has changed, so the usual ones are imported above.
compileQuickly()
keepBytecode()
// Most objects of the start stay alive, so the young generation grows to its full size at once.
setFlagsFromString("--semi-space-growth-factor=16")

/** Each command has its own cache, so that it reads only what it uses. The other threads of a search have no command line. */
const name = (workerData as WorkerInput | undefined)?.argv[0] ?? "check"
if (name !== "check") compileLate()
const prefix = join(__dirname, "../../cache", `${name}-${process.version}-${process.platform}-${process.arch}`)

// Node 21 to 22.1 lack crc32.
const { script, cache } =
  process.env.NODE_DISABLE_COMPILE_CACHE || crc32 === undefined
    ? { script: new Script(source, { filename }), cache: undefined }
    : cachedScript(source, filename, prefix, crc32(stored))

/** Few runs use these modules, so they load at their first use. */
const rare: readonly string[] = ["node:crypto", "node:child_process"]
const lazyRequire = (id: string): unknown =>
  rare.includes(id) ? new Proxy({}, { get: (_, key) => require(id)[key] }) : require(id)

script.runInThisContext()(lazyRequire, pathToFileURL(filename).href, cache)
