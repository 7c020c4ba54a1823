import { randomBytes } from "node:crypto"
import type { StrictModel } from "../../oracle/strict/core/feature.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { readAccess } from "../../wire/client-properties/read-access.ts"
import type { Address } from "../../wire/dial.ts"
import { parseUrl } from "../../wire/url.ts"
import { type LiveSystem, models, properties, strictRowsOf } from "./catalog.ts"
import { type Findings, Together } from "./concurrent/index.ts"
import { concurrency } from "./concurrent/properties.ts"
import { connectToKafka } from "./kafka/cluster.ts"
import { defaults, ownPrefix, type Progress, type TestOptions } from "./options.ts"
import type { TestReport } from "./report.ts"
import { Campaign } from "./run/campaign.ts"
import { notesOn, resultsOf, verdictOf } from "./run/results.ts"
import type { Reach, Server } from "./server.ts"
import { connectToZooKeeper } from "./zookeeper/ensemble.ts"

type Connect = (addresses: readonly Address[], reach: Reach, chroot: string) => Promise<Server>

const connectTo: Readonly<Record<LiveSystem, Connect>> = { kafka: connectToKafka, zookeeper: connectToZooKeeper }

/** Sends random requests to a live server, compares each response with a strict model, and shrinks each divergence. */
export async function testServer(url: string, options: TestOptions = {}): Promise<TestReport> {
  const start = performance.now()
  const { system, addresses, chroot = "" } = parseUrl(url)
  const model = models[system]
  const { seed = defaults.seed, known = [], replay, shouldStop = () => false } = options
  const wanted = chosenFeatures(model, options.features)
  const timeout = (options.timeout ?? defaults.timeout) * 1000
  const { access, notes } = readAccess(system, options.clientProperties)
  const together = new Together(system, properties[system], options)
  const server = await connectTo[system](
    addresses,
    {
      prefix: `${ownPrefix}${randomBytes(4).toString("hex")}`,
      timeout,
      access,
      allowAdvertised: options.allowAdvertised === true,
      allowShared: options.allowShared === true,
      shouldStop,
    },
    chroot,
  )

  const search = new Campaign(
    { model, server },
    {
      features: model.features.filter(
        ({ name, lacks }) => wanted.includes(name) && !lacks?.(server.offer) && !server.bars?.(name),
      ),
      seed,
      runs: options.runs ?? (options.budget === undefined ? defaults.runs : Number.POSITIVE_INFINITY),
      budget: (options.budget ?? ((options.runs ?? replay) ? Number.POSITIVE_INFINITY : defaults.budget)) * 1000,
      patience: timeout / 2,
      parallel: options.parallel ?? defaults.parallel,
      shouldStop,
    },
  )
  const { tally, findings } = search
  const seconds = (): number => (performance.now() - start) / 1000
  let phase: Progress["phase"] = "runs"
  const progress = (): Progress => ({
    phase,
    runs: tally.runs,
    requests: tally.requests,
    divergences: findings.size,
    found: [...findings.keys()],
    seconds: seconds(),
  })
  const ticker = setInterval(() => options.onProgress?.(progress()), 200)
  let leftovers: readonly string[]
  let results: Findings
  try {
    await (replay === undefined ? search.explore() : search.replay(replay))
    phase = "together"
    const stop = search.stoppedBy && { stoppedBy: search.stoppedBy }
    results = await together.run(server, { ...stop, ...resultsOf(strictRowsOf(system), server, search, known) })
  } finally {
    phase = "cleanup"
    leftovers = await server.close()
    clearInterval(ticker)
  }
  together.end(leftovers)

  return {
    system,
    url,
    server: server.about,
    verdict: verdictOf(results, replay === undefined ? wanted : [], together.isUndecided || search.hindered.size > 0),
    seed,
    runs: tally.runs,
    requests: tally.requests + together.requests,
    seconds: seconds(),
    ...results,
    versions: server.versions(),
    notSeen: (replay?.map(({ id }) => id) ?? known).filter(
      (id) =>
        !search.skipped.includes(id) && !search.hindered.has(id) && !results.divergences.some((one) => one.id === id),
    ),
    leftovers,
    notes: [...notes, ...(server.notes?.() ?? []), ...notesOn(search, replay !== undefined), ...together.notes],
  }
}

function chosenFeatures({ features }: StrictModel, names: readonly string[] | undefined): readonly string[] {
  const all = [...features.map(({ name }) => name), concurrency]
  for (const name of names ?? [])
    if (!all.includes(name))
      throw new QuorateError("USAGE", `expected a feature, found ${name}${formatSuggestion(name, all)}`)
  return names ?? all
}
