import { expect, test } from "vitest"
import { applyEffect, initialState } from "../../engine/index.ts"
import { authoritativeTree } from "../zookeeper/index.ts"
import { cluster, clusterConfig } from "./index.ts"
import { metadataIn } from "./metadata-in-zookeeper.ts"

test("metadata that an effect has read from a new tree keeps none of its drafts", () => {
  const tree = authoritativeTree(initialState(cluster(clusterConfig.parse({}))))
  const after = applyEffect({ tree }, (draft) => {
    draft.tree = { ...draft.tree }
    metadataIn(draft.tree)
  })
  expect(metadataIn(after.tree).partitions).toEqual(metadataIn(tree).partitions)
})
