// Runs a whole test: connects, runs both phases, removes what they have created, and builds the report.

import { randomBytes } from "node:crypto"
import { QuorateError } from "../../src/support/errors.ts"
import { formatSuggestion } from "../../src/support/nearest.ts"
import type { StrictModel } from "../strict/core/feature.ts"
import { readAccess } from "../wire/client-properties/read-access.ts"
import type { Address } from "../wire/dial.ts"
import { parseUrl } from "../wire/url.ts"
import { type LiveSystem, listStrictRows, models, properties } from "./catalog.ts"
import { type AttemptOutput, ConcurrentTest } from "./concurrent/index.ts"
import { concurrency } from "./concurrent/properties.ts"
import { connectToKafka } from "./kafka/cluster.ts"
import { defaults, ownPrefix, type TestOptions, type TestProgress } from "./options.ts"
import type { TestReport } from "./report.ts"
import { TestCampaign } from "./run/campaign.ts"
import { createResults, listNotes } from "./run/results.ts"
import type { TestConnectOptions, TestedServer } from "./server.ts"
import { decideTest, type PhaseResults } from "./verdict.ts"
import { connectToZooKeeper } from "./zookeeper/ensemble.ts"

type Connect = (
  addresses: readonly Address[],
  connectOptions: TestConnectOptions,
  chroot: string,
) => Promise<TestedServer>

const connectTo: Readonly<Record<LiveSystem, Connect>> = { kafka: connectToKafka, zookeeper: connectToZooKeeper }

/** Sends random requests to a live server, compares each response with a strict model, and shrinks each divergence. */
export async function testServer(url: string, options: TestOptions = {}, attempt?: AttemptOutput): Promise<TestReport> {
  const start = performance.now()
  const { system, addresses, chroot = "" } = parseUrl(url)
  const model = models[system]
  const { seed = defaults.seed, known = [], replay, shouldStop = () => false } = options
  const wanted = selectFeatures(model, options.features)
  const timeout = (options.timeout ?? defaults.timeout) * 1000
  const { access, notes } = readAccess(system, options.clientProperties)
  const concurrent = new ConcurrentTest(system, properties[system], options)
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

  const campaign = new TestCampaign(
    { model, server },
    {
      features: model.features.filter(
        ({ name, lacks }) => wanted.includes(name) && !lacks?.(server.offer) && !server.blockers?.(name),
      ),
      seed,
      runs: options.runs ?? (options.budget === undefined ? defaults.runs : Number.POSITIVE_INFINITY),
      budget: (options.budget ?? ((options.runs ?? replay) ? Number.POSITIVE_INFINITY : defaults.budget)) * 1000,
      lagTimeout: timeout / 2,
      parallel: options.parallel ?? defaults.parallel,
      shouldStop,
    },
  )
  const { tally, findings } = campaign
  const seconds = (): number => (performance.now() - start) / 1000
  let phase: TestProgress["phase"] = "runs"
  const progress = (): TestProgress => ({
    phase,
    runs: tally.runs,
    requests: tally.requests,
    divergences: findings.size,
    found: [...findings.keys()],
    seconds: seconds(),
  })
  const ticker = setInterval(() => options.onProgress?.(progress()), 200)
  let leftovers: readonly string[]
  let results: PhaseResults
  try {
    await (replay === undefined ? campaign.explore() : campaign.replay(replay))
    phase = "together"
    const stop = campaign.stoppedBy && { stoppedBy: campaign.stoppedBy }
    results = await concurrent.run(server, {
      ...stop,
      ...createResults(listStrictRows(system), server, campaign, known),
    })
  } finally {
    phase = "cleanup"
    leftovers = await server.close()
    clearInterval(ticker)
  }
  concurrent.end(leftovers, attempt)

  // The divergences reach the report as the findings of `decideTest`. A replay demands no feature, so it passes none as wanted.
  const { divergences, ...phases } = results
  const blocked = [...campaign.blocked].map((id) => ({ kind: "blocked", says: `the case ${id} did not run in full` }))
  return {
    ...decideTest(results, replay === undefined ? wanted : [], {
      doubts: [...blocked, ...concurrent.doubts],
      notes: [...notes, ...(server.notes?.() ?? []), ...listNotes(campaign, replay !== undefined), ...concurrent.notes],
    }),
    system,
    url,
    server: server.about,
    seed,
    runs: tally.runs,
    requests: tally.requests + concurrent.requests,
    seconds: seconds(),
    ...phases,
    versions: server.versions(),
    notSeen: (replay?.map(({ id }) => id) ?? known).filter(
      (id) => !campaign.skipped.includes(id) && !campaign.blocked.has(id) && !divergences.some((one) => one.id === id),
    ),
    leftovers,
  }
}

function selectFeatures({ features }: StrictModel, names: readonly string[] | undefined): readonly string[] {
  const all = [...features.map(({ name }) => name), concurrency]
  for (const name of names ?? [])
    if (!all.includes(name))
      throw new QuorateError("USAGE", `expected a feature, found ${name}${formatSuggestion(name, all)}`)
  return names ?? all
}
