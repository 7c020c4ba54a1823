import type { ClassicOperations, ConsumerOperations } from "../../../../oracle/strict/kafka/operations/groups.ts"
import type { OffsetOperations } from "../../../../oracle/strict/kafka/operations/offsets.ts"
import type { Calls } from "../calls.ts"
import type { Link } from "../link.ts"
import { classicCalls } from "./classic.ts"
import { consumerCalls } from "./consumers.ts"
import { Roster } from "./group.ts"
import { offsetCalls } from "./offsets.ts"

/** The requests about groups: their offsets, and their members in both protocols. */
export function groupCalls(link: Link): Calls<keyof (OffsetOperations & ClassicOperations & ConsumerOperations)> {
  const roster = new Roster(link)
  return { ...offsetCalls(link, roster), ...classicCalls(link, roster), ...consumerCalls(link, roster) }
}
