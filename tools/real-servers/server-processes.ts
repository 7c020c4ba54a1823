import { type ChildProcess, spawn } from "node:child_process"
import { once } from "node:events"
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { OrphanGuard } from "../../src/support/processes/orphan-guard.ts"
import { startOrphanGuard } from "../../src/support/processes/orphan-guard.ts"
import { type ReservedPorts, reservePorts } from "../wire/ports.ts"
import { type RelayOptions, startRelay, type TcpRelay } from "../wire/relay.ts"
import { javaProgram } from "./java.ts"

export type ServerProperties = { readonly [key: string]: string | number | boolean }

const open = new Set<ServerProcesses>()

/** Ends all servers and downloads of this thread, also those that are still starting. */
export const closeAllServers = (): Promise<unknown> => Promise.all([...open].map((one) => one.close()))

/** Java reads properties as Latin-1. */
const escapeProperty = (text: string): string =>
  text.replaceAll(/[^ -~]|\\/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`)

/** Java decodes paths by the locale, and without one it knows only ASCII. */
function createEnvironment({ env } = process): NodeJS.ProcessEnv {
  return /^(C|POSIX|)$/.test(env.LC_ALL || env.LC_CTYPE || env.LANG || "") ? { ...env, LC_ALL: "C.UTF-8" } : env
}

/** Servers in a temporary folder, each with a name. None of them outlives Node. */
export class ServerProcesses {
  readonly folder: string
  /** Kills the servers if Node ends without `close`. They run detached, so they would otherwise stay. */
  readonly #guard: OrphanGuard
  readonly #running = new Map<string, ChildProcess>()
  readonly #paused = new Set<string>()
  readonly #reserved: ReservedPorts[] = []
  readonly #relays: TcpRelay[] = []
  #closed: Promise<void> | undefined

  constructor(folder = mkdtempSync(join(tmpdir(), "quorate-servers-"))) {
    this.folder = folder
    this.#guard = startOrphanGuard(folder)
    open.add(this)
  }

  /** Ports that no other run takes until these servers are closed. */
  async ports(count: number): Promise<readonly number[]> {
    const reserved = await reservePorts(count)
    this.#reserved.push(reserved)
    return reserved.ports
  }

  /** Starts a relay that closes with these servers, and returns its port. */
  async startRelay(options: RelayOptions): Promise<number> {
    const relay = await startRelay(options)
    if (this.#closed === undefined) this.#relays.push(relay)
    else await relay.close()
    return relay.address.port
  }

  /** The folder of one server, which exists. */
  home(name: string): string {
    const home = join(this.folder, name)
    if (this.#closed === undefined) mkdirSync(home, { recursive: true })
    return home
  }

  /** Writes a file into the folder of a server, and returns its path. */
  write(name: string, file: string, text: string): string {
    const path = join(this.home(name), file)
    writeFileSync(path, text)
    return path
  }

  configure(name: string, settings: ServerProperties): string {
    const lines = Object.entries(settings).map(([key, value]) => `${key}=${escapeProperty(String(value))}\n`)
    return this.write(name, "server.properties", lines.join(""))
  }

  start(name: string, args: readonly string[], program = javaProgram()): void {
    if (this.#closed !== undefined) throw new Error(`Cannot start ${name}, because the servers are closed.`)
    const log = openSync(join(this.home(name), "server.log"), "a")
    const server = spawn(program, args, {
      cwd: this.home(name),
      env: createEnvironment(),
      detached: true,
      stdio: ["ignore", log, log],
    })
    closeSync(log)
    this.#running.set(name, server)
    this.#updateGuard()
    server.on("exit", () => {
      this.#running.delete(name)
      this.#paused.delete(name)
      this.#updateGuard()
    })
  }

  /** Runs a tool to its end. */
  async run(
    name: string,
    args: readonly string[],
    program?: string,
  ): Promise<{ readonly isOk: boolean; readonly printed: string }> {
    this.start(name, args, program)
    const [code] = await once(this.#running.get(name) as ChildProcess, "exit")
    return { isOk: code === 0, printed: this.log(name) }
  }

  isRunning(name: string): boolean {
    return this.#running.has(name) && !this.#paused.has(name)
  }

  /** Whether the process is gone. A paused one is not. */
  hasEnded(name: string): boolean {
    return !this.#running.has(name)
  }

  /** What the server printed so far. */
  log(name: string): string {
    return readFileSync(join(this.home(name), "server.log"), "utf8")
  }

  /** The last lines that a server printed, for an error message. */
  lastLines(name: string): string {
    return this.log(name).split("\n").slice(-6).join("\n")
  }

  pause(name: string): void {
    this.#paused.add(name)
    this.#running.get(name)?.kill("SIGSTOP")
  }

  resume(name: string): void {
    this.#paused.delete(name)
    this.#running.get(name)?.kill("SIGCONT")
  }

  /** Ends a server at once. */
  kill(name: string): Promise<void> {
    return this.#end(name, "SIGKILL")
  }

  /** Shuts a server down gracefully. */
  stop(name: string): Promise<void> {
    return this.#end(name, "SIGTERM")
  }

  /** Kills all servers and removes their folder. It may be called at any time, and more than once. */
  close(): Promise<void> {
    this.#closed ??= this.#close()
    return this.#closed
  }

  /**
   * Starts servers with some work. If it fails, all of them end, and the error has the last lines that each one
   * printed.
   */
  async starting(work: () => Promise<void>): Promise<void> {
    try {
      await work()
    } catch (error) {
      const started = readdirSync(this.folder).filter((name) => existsSync(join(this.folder, name, "server.log")))
      const logs = started.map((name) => `${name}:\n${this.lastLines(name)}`)
      await this.close()
      throw new Error(`The servers did not start. ${error}\n${logs.join("\n")}`, { cause: error })
    }
  }

  async #close(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((name) => this.kill(name)))
    await Promise.all(this.#relays.map((relay) => relay.close()))
    for (const { release } of this.#reserved) release()
    await this.#guard.close()
    open.delete(this)
  }

  async #end(name: string, signal: NodeJS.Signals): Promise<void> {
    const server = this.#running.get(name)
    if (server === undefined) return
    const ended = once(server, "exit")
    server.kill(signal)
    await ended
  }

  #updateGuard(): void {
    this.#guard.watch([...this.#running.values()].flatMap(({ pid }) => pid ?? []))
  }
}
