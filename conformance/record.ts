import { mkdirSync } from "node:fs"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { QuorateError } from "../src/support/errors.ts"
import { faults, type RealServerFault } from "./faults.ts"
import { isRelease, releases, startRecorder } from "./recorder.ts"
import { runCommand } from "./run-command.ts"

const usage = `npm run record -- RELEASE [--seed 1] [--fault FAULT]... [--out histories]

Records what clients see of three real servers on this machine while servers fail, and writes it to a file.
  RELEASE  ${releases.join(", ")}
  --seed   determines the work of the clients
  --fault  ${faults.join(", ")}; several happen one after the other`

const isFault = (text: string): text is RealServerFault => faults.some((fault) => fault === text)

/** `npm run record`. */
await runCommand(async () => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      seed: { type: "string", default: "1" },
      fault: { type: "string", multiple: true, default: [] },
      out: { type: "string", default: "histories" },
    },
  })
  const [release = ""] = positionals
  const seed = Number(values.seed)
  if (!isRelease(release) || !Number.isSafeInteger(seed) || !values.fault.every(isFault))
    throw new QuorateError("USAGE", usage)
  if (release.startsWith("zookeeper") && values.fault.some((fault) => /controller|coordinator/.test(fault)))
    throw new QuorateError(
      "USAGE",
      "ZooKeeper has no controller and no coordinator. Name a fault of its leader or of a follower.",
    )

  const recorder = await startRecorder(release)
  try {
    const history = await recorder.record({ seed, faults: values.fault })
    mkdirSync(values.out, { recursive: true })
    const file = join(values.out, `${[release, seed, ...values.fault].join("-")}.ndjson`)
    history.save(file)
    console.log(`${file}: ${history.lines.length} lines. To check it: npm run -s quorate -- judge ${file}`)
  } finally {
    await recorder.close()
  }
})
