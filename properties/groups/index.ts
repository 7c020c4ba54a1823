import type { Property } from "../../src/engine/property.ts"
import type { Grouped, GroupWorld } from "../../src/model/groups/state.ts"
import { groupGoals } from "./goals.ts"
import { membershipPromises } from "./membership.ts"
import { offsetPromises } from "./offsets.ts"
import { ownershipPromises } from "./ownership.ts"

export const groupProperties = (world: GroupWorld): readonly Property<Grouped>[] =>
  [ownershipPromises, offsetPromises, membershipPromises, groupGoals].flatMap((of) => of(world))
