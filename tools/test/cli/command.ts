import type { RunCommand } from "../../../src/cli/commands.ts"
import { type TestServer, test as testWith } from "../../../src/cli/test/command.ts"
import { QuorateError } from "../../../src/support/errors.ts"

/** `test --adapter` needs no wire layer, so that is imported only here. */
const testServer: TestServer = async (url, values, io) => {
  if (values.rules === true) return (await import("./rules.ts")).listRules(url, values, io)
  if (url === undefined)
    throw new QuorateError("USAGE", "test: expected a URL such as kafka://localhost:9092, found none")
  return (await import("./run.ts")).runTest(url, values, io)
}

/** `quorate test URL`: whether a live server responds as Kafka or ZooKeeper does. */
export const test: RunCommand = (args, context) => testWith(args, context, testServer)
