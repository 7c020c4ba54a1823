import { execFileSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { packageRoot } from "../src/support/package-root.ts"

const folder = join(packageRoot, "src/engine/exhaustive/kernel")

export const binaryFile = join(folder, "binary.ts")

/** The kernel allocates nothing by itself, and works in a memory that all threads share. `--debug` keeps names for profilers. */
const flags = [
  ...["--runtime", "stub", "--noAssert", "--debug", "--optimizeLevel", "3", "--enable", "threads,simd"],
  ...["--importMemory", "--noExportMemory", "--sharedMemory", "--maximumMemory", "65535"],
]

/** The text of `binary.ts` for the present sources. Fails with the compiler's messages where they have a mistake. */
export function compileKernel(): string {
  const compiler = fileURLToPath(import.meta.resolve("assemblyscript/bin/asc.js"))
  const directory = mkdtempSync(join(tmpdir(), "quorate-kernel-"))
  try {
    const output = join(directory, "kernel.wasm")
    execFileSync(process.execPath, [compiler, "assembly/index.ts", "--outFile", output, ...flags], { cwd: folder })
    const about =
      "/** The folder `assembly` as WebAssembly, in base 64. `npm run generate -- kernel` writes this file. */"
    return `${about}\nexport const binary: string =\n  "${readFileSync(output, "base64")}"\n`
  } finally {
    rmSync(directory, { recursive: true })
  }
}
