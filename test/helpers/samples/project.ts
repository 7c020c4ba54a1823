import { type SpawnSyncReturns, spawn, spawnSync } from "node:child_process"
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { basename, delimiter, join } from "node:path"
import { createInterface } from "node:readline"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { packageRoot } from "../../../src/support/package-root.ts"

/** The real npx would take longer than most commands. curl must fail on an HTTP error, and pip must install only in the project. */
const shellFunctions = `
npx() { "$@"; }
curl() { command curl --fail --no-progress-meter --noproxy '*' "$@"; }
pip() { python3 -m venv venv && venv/bin/pip "$@"; }
`

/** Milliseconds. This limit only ends a command that hangs. */
const hangs = 900_000

/** A cluster that `quorate serve` runs on free ports. */
interface RunningCluster extends Disposable {
  readonly url: string
  readonly httpUrl: string
}

/** A user's temporary project, in which the current sources are installed as `quorate`. */
export class SampleProject implements Disposable {
  readonly #folder = mkdtempSync(join(tmpdir(), "quorate-samples-"))

  constructor() {
    const modules = join(this.#folder, "node_modules")
    mkdirSync(join(modules, ".bin"), { recursive: true })
    symlinkSync(packageRoot, join(modules, "quorate"))
    symlinkSync(bundledCommand(), join(modules, ".bin/quorate"))
    for (const name of ["fast-check", "kafkajs", "vitest", ".bin/vitest"])
      symlinkSync(join(packageRoot, "node_modules", name), join(modules, name))
    this.write("package.json", '{ "type": "module" }')
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.#folder, name), text)
  }

  /** Copies a file or a folder of this repository. */
  copy(path: string): void {
    cpSync(join(packageRoot, path), join(this.#folder, basename(path)), { recursive: true })
  }

  run(command: string, input: string): SpawnSyncReturns<string> {
    const folders = ["venv/bin", "node_modules/.bin"].map((name) => join(this.#folder, name))
    const PATH = [...folders, process.env.PATH].join(delimiter)
    const env = { ...process.env, PATH, NO_COLOR: "1", COLUMNS: "", npm_command: "exec", VITEST: undefined }
    const options = { cwd: this.#folder, env, input, timeout: hangs, maxBuffer: 2 ** 26 }
    return spawnSync("sh", ["-c", shellFunctions + command], { ...options, encoding: "utf8" })
  }

  async serve(options: string): Promise<RunningCluster> {
    const words = `serve --port 0 --http 0 --json ${options}`.trim().split(" ")
    const server = spawn(process.execPath, [bundledCommand(), ...words], { cwd: this.#folder })
    for await (const line of createInterface(server.stdout))
      return { ...JSON.parse(line), [Symbol.dispose]: () => server.kill() }
    throw new Error(`quorate ${words.join(" ")} did not start`)
  }

  [Symbol.dispose](): void {
    rmSync(this.#folder, { recursive: true, force: true })
  }
}
