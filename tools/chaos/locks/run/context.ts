import type { EventRecorder } from "../../core/recorder.ts"
import type { ChaosRunContext } from "../../core/run-context.ts"
import type { ChaosEnsemble } from "../ensemble/interface.ts"
import type { LockEventData, LockTimeLimits } from "../judge/events.ts"
import type { LockSetup } from "../resolved.ts"

/** What the parts of a run on ZooKeeper work with. */
export interface LockRunContext extends ChaosRunContext {
  readonly setup: LockSetup
  readonly ensemble: ChaosEnsemble
  readonly journal: EventRecorder<LockEventData>
  /** The first run learns them as it goes. */
  limits(): LockTimeLimits
}
