import { exhaustive, type Model, type Property } from "../../src/engine/index.ts"
import { asyncIsrConfig } from "../../src/model/published/kafka/async-isr/config.ts"
import { asyncIsr } from "../../src/model/published/kafka/async-isr/model.ts"
import { publishedConfig } from "../../src/model/published/kafka/config.ts"
import { publishedSpecs } from "../../src/model/published/kafka/specs.ts"
import { publishedProperties, validHighWatermark } from "./index.ts"
import { type TlcFigures, tlcFigures } from "./tlc.ts"

/** One row of TLC's figures for a module, and a search that can be compared with it. */
export interface TlcComparison {
  readonly module: string
  readonly figures: TlcFigures
  search(names: readonly string[]): ReturnType<typeof exhaustive>
}

/** The invariants that TLC has checked. */
export const invariants = ["WeakIsr", "StrongIsr", "ValidHighWatermark"] as const

/** Searches a model with some of its properties. */
export function createSearch<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
): TlcComparison["search"] {
  return (names) =>
    exhaustive(
      model,
      properties.filter(({ name }) => names.includes(name)),
    )
}

function createComparison(module: string, figures: TlcFigures): TlcComparison {
  const [replicas, ...others] = figures.bounds
  if (module === "AsyncIsr") {
    const [maxOffset, maxVersion] = others
    const config = asyncIsrConfig.parse({ replicas, maxOffset, maxVersion })
    return { module, figures, search: createSearch(asyncIsr(config), [validHighWatermark(config)]) }
  }
  const [logSize, maxRecords, maxLeaderEpoch] = others
  const config = publishedConfig.parse({ replicas, logSize, maxRecords, maxLeaderEpoch })
  const spec = publishedSpecs.find((one) => one.module === module)
  if (spec === undefined) throw new Error(`no module ${module}`)
  return { module, figures, search: createSearch(spec.model(config), publishedProperties) }
}

/** Every row of every module. */
export const rows = Object.entries(tlcFigures as Readonly<Record<string, readonly TlcFigures[]>>).flatMap(
  ([module, all]) => all.map((figures) => createComparison(module, figures)),
)
