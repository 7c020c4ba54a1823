import { QuorateError } from "../../errors.ts"
import type { Context } from "../context.ts"
import type { Exit } from "../exit.ts"
import { testArguments } from "./arguments.ts"
import { testHelp } from "./help.ts"

/** `quorate test URL`: whether a live server answers as Kafka or ZooKeeper does. */
export function test(args: readonly string[], { io, help }: Pick<Context, "io" | "help">): Exit {
  const { values, positionals } = testArguments(args)
  if (values.help === true) return help(testHelp)
  const [url, ...more] = positionals
  if (url === undefined)
    throw new QuorateError("USAGE", "test: expected a URL such as kafka://localhost:9092, found none")
  if (more.length > 0)
    throw new QuorateError(
      "USAGE",
      `test: expected one URL, found ${positionals.length} words. For a cluster, write kafka://HOST:PORT,HOST:PORT`,
    )
  // Other commands must not load the wire layer.
  return import("./run.ts").then(({ runTest }) => runTest(url, values, io))
}
