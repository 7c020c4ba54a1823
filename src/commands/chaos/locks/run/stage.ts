import type { ServedEnsemble } from "../../../../serve/index.ts"
import type { Recorder } from "../../core/recorder.ts"
import type { Scene } from "../../core/scene.ts"
import type { Limits, LockData } from "../judge/events.ts"
import type { LockSetup } from "../setup.ts"

/** What the parts of a run on ZooKeeper work with. */
export interface LockStage extends Scene {
  readonly setup: LockSetup
  readonly ensemble: ServedEnsemble
  readonly journal: Recorder<LockData>
  /** The first run learns them as it goes. */
  limits(): Limits
}
