export { type FollowReport, follow } from "./follow.ts"
export { type Followed, type Follower, type FollowOptions, newFollower, type WitnessStep } from "./follower.ts"
export type { Care, Observer, ShownStep } from "./observer.ts"
