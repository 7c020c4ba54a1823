import { spawn } from "node:child_process"
import { randomUUID } from "node:crypto"
import { once } from "node:events"
import { closeSync, fstatSync, openSync, readSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { printable } from "../../strict/core/text.ts"
import type { FaultRound, ServerFaultInjector } from "../options.ts"

/**
 * The fault of `--fault`: the shell runs the command as the user typed it.
 *
 * The command may leave a server running. So it gets a process group of its own, which Ctrl-C does not reach. It writes
 * to a file, because a pipe would keep us waiting, and would break when we exit.
 */
export function shellFault(command: string): ServerFaultInjector {
  return async (at, signal) => {
    const output = openUnlinkedFile()
    try {
      const env = { ...process.env, ...createEnvironment(at) }
      const stdio = ["ignore", output, output] as const
      const shell = spawn(command, {
        shell: true,
        // On Windows, a detached process opens a console window.
        detached: process.platform !== "win32",
        windowsHide: true,
        env,
        stdio: [...stdio],
        signal,
        killSignal: "SIGKILL",
      })
      const [code, killedBy] = await once(shell, "exit")
      if (code === 0) return
      const end = code === null ? `was ended by ${killedBy}` : `exited with code ${code}`
      throw new Error([`the command ${end}`, ...readLastLines(output)].join("\n  "))
    } finally {
      closeSync(output)
    }
  }
}

function createEnvironment({ round, leader }: FaultRound): NodeJS.ProcessEnv {
  return {
    QUORATE_ROUND: `${round}`,
    QUORATE_LEADER_ID: `${leader?.id ?? ""}`,
    QUORATE_LEADER_HOST: leader?.host ?? "",
    QUORATE_LEADER_PORT: `${leader?.port ?? ""}`,
  }
}

/** The file is gone once the last process has closed it. */
function openUnlinkedFile(): number {
  const path = join(tmpdir(), `quorate-fault-${randomUUID()}`)
  const file = openSync(path, "ax+", 0o600)
  rmSync(path)
  return file
}

function readLastLines(file: number): readonly string[] {
  const end = Buffer.alloc(2000)
  const length = readSync(file, end, 0, end.length, Math.max(0, fstatSync(file).size - end.length))
  const lines = end.toString("utf8", 0, length).split(/\r?\n/)
  return lines.filter(Boolean).slice(-10).map(printable)
}
