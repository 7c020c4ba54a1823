import { type DifferentialSubject, subject } from "../../subject.ts"
import { addPartitions, adminSteps, recreateTopic } from "./admin.ts"
import { heartbeat, join, leave, rebalance, sync } from "./classic.ts"
import { type ConsumerRole, runWith } from "./clients.ts"
import { consumerHeartbeat, joinWithoutId } from "./kip-848.ts"
import { offsetSteps } from "./offsets.ts"

const classic = (instanceId: string | null = null): ConsumerRole => ({ protocol: "classic", instanceId })
const modern = (instanceId: string | null = null): ConsumerRole => ({ protocol: "consumer", instanceId })

const common = { ...offsetSteps, ...adminSteps, leave }
const classicSteps = { ...common, join, sync, rebalance, heartbeat, recreateTopic }

/** Groups of either protocol and of both, with their offsets. */
export const groupSubjects: Readonly<Record<string, DifferentialSubject>> = {
  "classic-groups": subject(runWith(classic(), classic(), classic("s"), classic("t")), classicSteps),
  "consumer-groups": subject(runWith(modern(), modern(), modern("s"), modern("s")), {
    ...common,
    addPartitions,
    joinWithoutId,
    consumerHeartbeat: consumerHeartbeat({ assignors: ["range"], hasPattern: true }),
  }),
  "mixed-groups": subject(runWith(classic(), classic("s"), modern(), modern("s")), {
    ...classicSteps,
    addPartitions,
    consumerHeartbeat: { ...consumerHeartbeat({ assignors: ["range"] }), weight: 7 },
  }),
  assignors: subject(runWith(modern(), modern("s")), {
    ...adminSteps,
    consumerHeartbeat: consumerHeartbeat({ assignors: [null, "uniform", "range"] }),
  }),
}
