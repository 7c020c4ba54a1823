import { QuorateError } from "../../../support/errors.ts"

/** A round that says nothing about Kafka: it never came to rest, or the machine disturbed it. A new cluster may do better. */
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
 * On a busy machine, a broker can lose its session on its own. That says nothing about Kafka, so `run` is repeated. It starts a new
 * cluster, whose sessions are `room` times as long.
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
