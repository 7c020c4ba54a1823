import type { Checker, Finding, Surroundings } from "../checker.ts"
import type { JudgedSystem } from "../judged-system.ts"
import type { HistoryEvent } from "../read/line.ts"
import { explained } from "./explain.ts"
import { newJudge, type Stop } from "./judge.ts"
import { newLastReads } from "./last-reads.ts"
import type { ModelledSystem } from "./modelled-system.ts"

/** A system that is judged by its definition: by following every state of its model that the lines leave possible. */
export const judgedByModel = <E extends HistoryEvent, C, S extends object>(
  system: ModelledSystem<E, C, S>,
): JudgedSystem<E, C> => ({ ...system, checker: (config, around) => newModelChecker(system, config, around) })

function newModelChecker<E extends HistoryEvent, C, S extends object>(
  system: ModelledSystem<E, C, S>,
  config: C,
  around: Surroundings<E>,
): Checker<E> {
  const judge = newJudge(system, config)
  const lastReads = newLastReads()
  let stop: Stop<E, S> | undefined

  function firstFinding(stops: readonly Stop<E, S>[]): readonly Finding[] {
    for (const one of stops) {
      const violation = explained(system, config, one, around)
      if (violation !== undefined) return [{ line: violation.line, explain: () => violation }]
    }
    return []
  }

  return {
    add(line) {
      stop = judge.add(line)
      lastReads.add(line, system.partsOf(line))
      return stop === undefined
    },
    end(isWhole) {
      if (isWhole) stop ??= judge.end()
      const findings = firstFinding(stop === undefined ? judge.undecided() : [stop])
      return {
        findings,
        parts: judge.parts().length,
        undecided: judge.undecided().map(({ part, line }) => ({ part, line: line.number })),
        leftOut: findings.length > 0 ? [] : lastReads.leftOut(),
        witness: () =>
          judge.parts().map(({ part, states }) => ({ part, lines: states.slice(0, 1).flatMap(system.witness) })),
      }
    },
  }
}
