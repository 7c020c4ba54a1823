import { expect, test } from "vitest"
import { invariants, rows } from "../../properties/published/compare-with-tlc.ts"
import { kip966Figures } from "../../properties/published/kip-966/tlc.ts"
import { kraftFigures } from "../../properties/published/kraft/tlc.ts"
import { txnFigures } from "../../properties/published/transactions/tlc.ts"
import { zabFigures } from "../../properties/published/zab/tlc.ts"
import { systems } from "../../properties/systems.ts"
import { exhaustive } from "../../src/engine/index.ts"
import type { System } from "../../src/formats/spec/system.ts"
import { publishedSpecs } from "../../src/model/published/kafka/specs.ts"
import { type Portion, selectPortion } from "../helpers/sample.ts"
import { sameSearches } from "./compare.ts"

interface Figures {
  readonly distinct: number
  readonly depth: number
  /** The steps that TLC has generated, and the same without those that it takes twice. */
  readonly generated?: number
  readonly once?: number
  readonly symmetry?: boolean
}

/** The three kinds of loops are compared up to so many states. The kernel alone searches a larger row to its end. */
const comparedMax = 50_000

/** The gate searches no larger row. */
const sampleStatesMax = 20_000

/** Checks the properties that hold, which by default are all. */
function expectFigures(
  name: string,
  given: object,
  { symmetry = false, ...figures }: Figures,
  holding?: readonly string[],
) {
  const system = systems.find((one) => one.name === name) as System
  const config = system.config.parse(given)
  const properties = system.properties(config).filter((one) => holding?.includes(one.name) ?? true)
  const isLarge = figures.distinct > comparedMax
  const compared = sameSearches(
    { system, config, properties },
    { symmetry, ...(isLarge && { maxStates: comparedMax }) },
  )
  const {
    verdict,
    states,
    depth,
    symmetry: merged,
  } = isLarge ? exhaustive(system.model(config), properties, { symmetry }) : compared
  expect([verdict, states.distinct, depth]).toEqual(["holds", figures.distinct, figures.depth])
  const generated = figures.once ?? figures.generated
  if (generated !== undefined) expect(states.generated).toBe(generated)
  const table = name === "zookeeper/published" ? zabFigures : kraftFigures
  const plain = table.find((one) => !one.symmetry && one.bounds.join() === Object.values(given).join())
  if (symmetry && plain) expect(merged?.represented).toBe(plain.distinct)
}

/** The sample has a quarter of the small rows. */
function select<Row>(portion: Portion, all: readonly Row[], figuresOf: (row: Row) => Figures): readonly Row[] {
  const small = all.filter((row) => figuresOf(row).distinct <= sampleStatesMax)
  const sample = selectPortion("sample", small, (row) => `${figuresOf(row).distinct}`, 4)
  return portion === "sample" ? sample : all.filter((row) => !sample.includes(row))
}

/** Compares the engines with each other, and with TLC's figures for the published specifications. */
export function testEnginesOnPublished(portion: Portion): void {
  test.each(select(portion, rows, ({ figures }) => figures))(
    "$module within $figures.bounds",
    ({ module, figures }) => {
      const [replicas, first, second, maxLeaderEpoch] = figures.bounds
      const holding = invariants.filter((name) => figures[name] === "holds")
      const spec = publishedSpecs.find((one) => one.module === module)
      if (spec === undefined)
        expectFigures("kafka/published/async-isr", { replicas, maxOffset: first, maxVersion: second }, figures, holding)
      else expectFigures(spec.name, { replicas, logSize: first, maxRecords: second, maxLeaderEpoch }, figures, holding)
    },
  )

  test.each(select(portion, zabFigures, (figures) => figures))("Zab within $bounds, symmetry $symmetry", (figures) => {
    const [servers, maxTransactions, maxTimeouts, maxRestarts] = figures.bounds
    expectFigures("zookeeper/published", { servers, maxTransactions, maxTimeouts, maxRestarts }, figures)
  })

  test.each(select(portion, kraftFigures, (figures) => figures))(
    "KRaft within $bounds, symmetry $symmetry",
    (figures) => {
      const [servers, values, maxElections, maxRestarts] = figures.bounds
      expectFigures(
        "kraft/published/quorum",
        { servers, values, maxElections, maxRestarts },
        figures,
        maxRestarts === 0 ? undefined : [],
      )
    },
  )

  test.each(select(portion, kip966Figures, (figures) => figures))("KIP-966 within $bounds", (figures) => {
    expectFigures("kraft/published/kip-966", figures.bounds, figures)
  })

  test.each(select(portion, txnFigures, (figures) => figures))("transactions within $bounds", (figures) => {
    const [brokers, clients, maxElections] = figures.bounds
    expectFigures("kafka/published/transactions", { brokers, clients, maxElections }, figures)
  })
}
