import { QuorateError } from "../../../src/support/errors.ts"

/**
 * A round whose result says nothing about Kafka. The cluster never settled (`restless`), or a busy machine caused a
 * fault that no event asked for (`disturbed`).
 */
export class InconclusiveRoundError extends QuorateError {
  readonly kind: "restless" | "disturbed"

  constructor(kind: InconclusiveRoundError["kind"], reason: string) {
    const what = kind === "restless" ? "did not settle" : "was disturbed, perhaps because the machine is busy"
    super("UNREACHABLE", `The real cluster ${what}: ${reason}`)
    this.kind = kind
  }
}

const attempts = 3

/**
 * Repeats `run` if it was disturbed, as when a healthy broker loses its session on a busy machine. Each attempt must
 * start a new cluster, whose sessions are `sessionFactor` times as long as usual.
 */
export async function retryIfDisturbed<Result>(
  run: (sessionFactor: number) => Promise<Result>,
  say: (line: string) => void,
): Promise<Result> {
  for (let sessionFactor = 1; ; sessionFactor += 1) {
    try {
      return await run(sessionFactor)
    } catch (error) {
      if (!(error instanceof InconclusiveRoundError) || error.kind !== "disturbed" || sessionFactor === attempts)
        throw error
      say(error.message)
    }
  }
}
