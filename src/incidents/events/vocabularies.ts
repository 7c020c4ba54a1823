import type { DrivenModelName } from "../model-names.ts"
import { ensembleVocabulary } from "./ensemble-vocabulary.ts"
import { kraftVocabulary, zooKeeperModeVocabulary } from "./kafka.ts"
import type { DrivenState, Vocabulary } from "./vocabulary.ts"

const byModel = { kraft: kraftVocabulary, cluster: zooKeeperModeVocabulary, zookeeper: ensembleVocabulary }

/** The events of the models that have any, by model name. */
export const vocabularies = new Map<string, unknown>(
  Object.entries(byModel satisfies Record<DrivenModelName, unknown>),
) as ReadonlyMap<string, Vocabulary<DrivenState>>
