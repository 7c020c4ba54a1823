// Checks an adapter that is a separate program. It starts a copy for each worker, asks each what it offers
// (`describe`), and gives the check one connection for each cluster that a copy can host.

import * as z from "zod"
import { formatSuggestion } from "../../support/nearest.ts"
import { listCheckedOperations } from "../cluster/events.ts"
import { MessageMemory, type RunMessages } from "../connect/message-memory.ts"
import { AdapterProgram } from "../connect/program.ts"
import {
  type AdapterConnection,
  AdapterError,
  adapterTimeoutDefault,
  callAdapter,
  parseResult,
  type SendOperation,
} from "../protocol/connection.ts"
import { optionNames } from "../protocol/options.ts"
import {
  listDeclaredOperations,
  listNodeOperations,
  type NodeStep,
  parseSettings,
  requiredNodeOperations,
} from "../protocol/steps.ts"
import type { ImplementationOptions } from "../protocol/types.ts"
import type { AdapterReport } from "../result/finished-run.ts"
import { AdapterCheck } from "./check.ts"

const stopPollMs = 100

const descriptionSchema = z
  .looseObject({
    subject: z.enum(["partition", "quorum", "nodes"]),
    operations: z.array(z.string()),
    manyClusters: z.boolean().optional(),
  })
  .describe(
    'a result such as {"subject":"quorum","operations":["write"]} or {"subject":"nodes","electionTicks":10,"operations":[]}',
  )

async function describe(
  program: AdapterProgram,
  seconds: number,
): Promise<Pick<AdapterConnection, "subject" | "settings" | "has" | "sharesProgram">> {
  try {
    const request = { op: "describe", fields: {}, describe: () => "describe" }
    const result = await callAdapter({ send: program.send, isProgram: true }, request, seconds)
    const { subject, operations, manyClusters = false, ...rest } = parseResult("describe", descriptionSchema, result)
    const option = Object.keys(rest).find((name) => optionNames.includes(name))
    if (option)
      throw new AdapterError("describe", `${option} is an option of the check; give it on the command line, before --`)
    const settings =
      subject === "nodes" ? parseSettings(rest, (problem) => new AdapterError("describe", problem)) : undefined
    const own =
      subject === "nodes" ? [...listNodeOperations(settings), "steps"] : [...listCheckedOperations(subject), "settle"]
    const known = [...new Set([...own, ...(settings?.customSteps ? ["customStep"] : []), "describe", "start", "stop"])]
    const unknown = operations.find((op) => !known.includes(op))
    if (unknown !== undefined)
      throw new AdapterError(
        "describe",
        `expected an operation of the subject ${subject}, found ${unknown}${formatSuggestion(unknown, known)}`,
      )
    const offered = new Set([
      ...operations,
      ...(settings ? [...requiredNodeOperations, ...listDeclaredOperations(settings)] : []),
    ])
    return { subject, sharesProgram: manyClusters, ...(settings && { settings }), has: (op) => offered.has(op) }
  } catch (error) {
    if (error instanceof AdapterError) error.message += await program.readLog()
    throw error
  }
}

/** How many clusters run at once in a program that declares `manyClusters`. */
const clustersInProgram = 96

interface ProgramOptions {
  /** The number of copies of the program. */
  readonly workers: number
  /** Gets each line of stderr. */
  onLog(line: string): void
  /** May throw, to refuse the check before its first run. */
  onSubject(subject: AdapterConnection["subject"]): void
}

/** Checks the adapter that a command starts. */
export async function testAdapterProgram(
  command: readonly string[],
  options: ImplementationOptions,
  { workers, onLog, onSubject }: ProgramOptions,
): Promise<AdapterReport> {
  const seconds = options.timeout ?? adapterTimeoutDefault
  const programs: AdapterProgram[] = []
  const memory = new MessageMemory()

  function startProgram(worker: number): AdapterProgram {
    programs[worker] = new AdapterProgram(command, onLog, seconds)
    return programs[worker]
  }

  /** Returns a connection for each cluster of one program. */
  async function connect(worker: number): Promise<readonly AdapterConnection[]> {
    const firstProgram = startProgram(worker)
    const description = await describe(firstProgram, seconds)
    const { subject, sharesProgram, has } = description
    return Array.from({ length: sharesProgram ? clustersInProgram : 1 }, (_, cluster): AdapterConnection => {
      let program = firstProgram
      let messages: RunMessages | undefined
      const address = (fields: object) => (sharesProgram ? { cluster, ...fields } : { ...fields })
      const send: SendOperation = (op, fields) => {
        if (op === "steps")
          return messages?.take(fields.steps as NodeStep[], (steps, keep) => program.send(op, address({ steps }), keep))
        // For single nodes, every other operation is `start` or `stop`, so the messages of the last run are no longer
        // needed.
        messages?.release()
        if (op === "start" && subject === "nodes") messages = memory.beginRun()
        return op === "stop" && !has(op) ? undefined : program.send(op, address(fields))
      }
      /** A program that has ended starts again, so that its failure can be shrunk. Only the first cluster shrinks. */
      const restart: SendOperation = async (op, fields) => {
        await program.close()
        program = startProgram(worker)
        await describe(program, seconds)
        return send(op, fields)
      }
      return {
        ...description,
        // The end of a run frees its messages, even if the program need not hear of it.
        has: (op) => has(op) || (op === "stop" && subject === "nodes"),
        isProgram: true,
        isSibling: cluster > 0,
        hasEnded: () => firstProgram.isSpent,
        readLog: () => program.readLog(),
        send: (op, fields) => (op === "start" && program.isSpent && cluster === 0 ? restart : send)(op, fields),
      }
    })
  }

  const poll = setInterval(() => {
    if (options.shouldStop?.()) for (const program of programs) program.fail("the check was stopped")
  }, stopPollMs)
  try {
    // The first copy starts alone, because its command may have to compile the program.
    const [first, ...siblings] = (await connect(0)) as [AdapterConnection, ...AdapterConnection[]]
    onSubject(first.subject)
    const others = await Promise.all(Array.from({ length: workers - 1 }, (_, at) => connect(at + 1)))
    return await new AdapterCheck([first, ...siblings, ...others.flat()], options).run()
  } finally {
    await Promise.all(programs.map((program) => program.close()))
    clearInterval(poll)
  }
}
