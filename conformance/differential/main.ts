import { parseArgs } from "node:util"
import { z } from "zod"
import { compareWithKafka } from "./campaign.ts"
import { isTestBroker, releases, startKafka } from "./kafka.ts"
import { formatFindings, formatSummary } from "./report.ts"
import { subjects } from "./subjects/index.ts"

const usage = `Usage: npm run differential -- [OPTIONS]
Sends the same generated requests to real Kafka and to a served cluster, and compares the responses.

  --kafka RELEASE  ${releases.join(" (default) or ")}
  --requests N     How many requests to compare (default: 2000)
  --seed N         Default: 1
  --subject A,B    Only some of ${Object.keys(subjects).join(", ")}
  --all            List all distinct differences instead of stopping at the first
  --shrinks N      The most runs for shrinking one difference (default: 150)
  --start          Only start Kafka, print its port, and keep it running
  --port N         Use the Kafka that --start runs`

const whole = z.coerce.number().int().nonnegative()
const schema = z.object({
  kafka: z.enum(releases).default(releases[0]),
  requests: whole.positive().default(2000),
  seed: whole.default(1),
  subject: z.preprocess((names) => `${names}`.split(","), z.array(z.enum(Object.keys(subjects)))).optional(),
  all: z.boolean().default(false),
  shrinks: whole.optional(),
  start: z.boolean().default(false),
  port: whole.max(65_535).optional(),
})

async function readOptions(): Promise<z.infer<typeof schema>> {
  const text = { type: "string" } as const
  const flag = { type: "boolean" } as const
  const options = {
    kafka: text,
    requests: text,
    seed: text,
    subject: text,
    all: flag,
    shrinks: text,
    start: flag,
    port: text,
  }
  try {
    const read = schema.parse(parseArgs({ options }).values)
    if (read.port === undefined || (await isTestBroker(read.port, read.kafka))) return read
    throw new Error(`Port ${read.port} is not one that --start --kafka ${read.kafka} has printed.`)
  } catch (error) {
    process.stderr.write(`${error instanceof z.ZodError ? z.prettifyError(error) : error}\n\n${usage}\n`)
    return process.exit(64)
  }
}

const { kafka: release, subject, all: listsAll, start, ...given } = await readOptions()
const kafka = given.port === undefined ? await startKafka(release) : undefined
const port = Number(given.port ?? kafka?.port(1))
if (start) process.stdout.write(`Process ${process.pid} runs Kafka. Use it with --kafka ${release} --port ${port}\n`)
else {
  const chosen = Object.entries(subjects).filter(([name]) => subject?.includes(name) ?? true)
  const plan = { ...given, release, port, listsAll, subjects: Object.fromEntries(chosen) }
  const outcome = await compareWithKafka(plan).finally(() => kafka?.close())
  process.stdout.write(`${formatFindings(outcome)}\n\n${formatSummary(outcome)}\n`.trimStart())
  process.exitCode = outcome.findings.size > 0 ? 1 : 0
}
