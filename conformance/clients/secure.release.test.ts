import { execFile } from "node:child_process"
import { join } from "node:path"
import { promisify } from "node:util"
import { expect, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { served } from "../../test/helpers/serve/served.ts"
import { installProgram } from "./install.ts"
import { libraries } from "./libraries.ts"

const loginsWith = (password: string) => ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"].map((one) => `${one}:${password}`)

// Each program in `secure` writes one record with each login, and prints the errors.
test.each([
  ["kafkajs", "kafkajs-login.mjs"],
  ["librdkafka", "librdkafka-login.py"],
  ["java", "Login.java"],
] as const)(
  "%s logs in over TLS, retries after an injected error, and reports a wrong password",
  async (client, file) => {
    const [program, ...args] = installProgram(libraries[client], join(packageRoot, "conformance/clients/secure", file))
    const { cluster, values } = await served({ tls: true, users: { alice: "right" } })
    const fault = cluster.at({ api: "Produce", error: "NOT_LEADER_OR_FOLLOWER" })
    args.push(cluster.bootstrapServers, `${cluster.ca}`, ...loginsWith("right"), ...loginsWith("wrong"))
    const { stdout } = await promisify(execFile)(program, args, { timeout: 180_000 })
    expect(stdout.trim().split("\n")).toEqual(Array(3).fill(expect.stringMatching(/authentication failed/i)))
    expect([values(), fault.hasFired]).toEqual([loginsWith("right"), true])
  },
)
