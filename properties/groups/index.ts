import type { Property } from "../../src/engine/property.ts"
import type { GroupModelState, GroupSetup } from "../../src/model/groups/state.ts"
import { groupGoals } from "./goals.ts"
import { membershipProperties } from "./membership.ts"
import { offsetProperties } from "./offsets.ts"
import { ownershipProperties } from "./ownership.ts"

export const groupProperties = (setup: GroupSetup): readonly Property<GroupModelState>[] =>
  [ownershipProperties, offsetProperties, membershipProperties, groupGoals].flatMap((of) => of(setup))
