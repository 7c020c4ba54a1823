import { frozen } from "../engine/data.ts"
import { ends, type ProcessName } from "../model/network/state.ts"
import type { Situation } from "./driver.ts"

/** Cuts links in both directions. The action `CutLink` would need a step for each. */
export function withCuts(situation: Situation, isCut: (a: ProcessName, b: ProcessName) => boolean): Situation {
  const { state } = situation
  const links = Object.entries(state.links).map(([link, works]) => {
    const { from, to } = ends(link)
    return [link, works && !isCut(from, to) && !isCut(to, from)]
  })
  return { ...situation, state: frozen({ ...state, links: Object.fromEntries(links) }) }
}
