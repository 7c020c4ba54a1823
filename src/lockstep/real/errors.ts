import { QuorateError } from "../../errors.ts"

/** A round that says nothing about Kafka: it never came to rest, or the machine disturbed it. A new cluster may do better. */
export class SpoiledRound extends QuorateError {
  readonly kind: "restless" | "disturbed"

  constructor(kind: SpoiledRound["kind"], reason: string) {
    const what = kind === "restless" ? "did not come to rest" : "was disturbed, perhaps because the machine is busy"
    super("UNREACHABLE", `The real cluster ${what}: ${reason}`)
    this.kind = kind
  }
}
