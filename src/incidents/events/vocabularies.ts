// The entry of this folder: the vocabulary of each model that has events.

import type { DrivenState, Vocabulary } from "../language/vocabulary.ts"
import type { DrivenModelName } from "../model-names.ts"
import { ensembleVocabulary } from "./ensemble-vocabulary.ts"
import { kraftVocabulary, zooKeeperModeVocabulary } from "./kafka.ts"

const byModel = { kraft: kraftVocabulary, cluster: zooKeeperModeVocabulary, zookeeper: ensembleVocabulary }

/** The events of the models that have any, by model name. */
export const vocabularies = new Map<string, unknown>(
  Object.entries(byModel satisfies Record<DrivenModelName, unknown>),
) as ReadonlyMap<string, Vocabulary<DrivenState>>
