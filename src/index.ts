/**
 * The library: `import { … } from "quorate"`. Define a model, or take one of ours, and check it.
 *
 * A model is an initial state and actions; properties are what it promises; `explore` walks it at random, `exhaustive` through
 * every reachable state, `replay` along a trace, and `assertModel` does the first inside a test.
 */

export { copyOf as replicaOf, storedMetadata as committedMetadata } from "../properties/kafka/stored-partitions.ts"
export { zooKeeperProperties } from "../properties/zookeeper/index.ts"
export {
  type Action,
  type ActionDefinition,
  type ActionKind,
  type AfterHealing,
  type Always,
  type AlwaysNext,
  type Arrow,
  action,
  afterHealing,
  always,
  alwaysForEach,
  alwaysNext,
  applyStep,
  assertModel,
  type BoundHit,
  type Checkpoint,
  type Components,
  type Coverage,
  type Crew,
  current,
  type EnabledStep,
  type ExhaustiveOptions,
  type ExhaustiveReport,
  type ExploreOptions,
  enabledSteps,
  exhaustive,
  explore,
  type FinerStep,
  type GraphReport,
  type Happening,
  type Image,
  initialState,
  joinRuns,
  joinSearch,
  type LearnedReport,
  type MemberOptions,
  type Model,
  modelRun,
  type NoDeadlock,
  noDeadlockIn,
  original,
  type Progress,
  type Property,
  type PropertyReport,
  type PropertyVerdict,
  propertiesNamed,
  type RandomReport,
  type Refusal,
  type Replay,
  type Report,
  type Run,
  type RunCrew,
  type RunJob,
  type RunOptions,
  type RunTally,
  replay,
  type Shard,
  type SharedMemory,
  type Sometimes,
  type Step,
  type Story,
  type Strategy,
  type Summary,
  type Symmetry,
  sometimes,
  type Verdict,
  type Violation,
  type Visible,
  type Watch,
  type Where,
  whileFaultsStay,
} from "./engine/index.ts"
export { type ErrorCode, errorCodes, QuorateError } from "./errors.ts"
export {
  type Care,
  type Followed,
  type Follower,
  type FollowOptions,
  type FollowReport,
  follow,
  newFollower,
  type Observer,
  type WitnessStep,
} from "./judge/follow/index.ts"
export { judgeHistory } from "./judge/judge-history.ts"
export { type History, historyOf } from "./judge/read/history.ts"
export { type HistoryFileOptions, type HistoryFormat, historyInFile } from "./judge/read/history-file.ts"
export type { HistoryReport, HistoryViolation, ToldOperation } from "./judge/report.ts"
export type { JudgeHistoryOptions } from "./judge/report-on.ts"
export {
  askCluster,
  askKraftCluster,
  type ClusterState,
  cluster,
  clusterConfig,
  type KraftCluster,
  kafkaProperties,
  kraftCluster,
  kraftClusterConfig,
  kraftClusterProperties,
  kraftClusterPropertiesOnRequest,
  systems,
  zooKeeperConfig,
} from "./library-configs.ts"
export { assertServer, testServer } from "./live/library.ts"
export type { Progress as TestProgress, SavedCase, TestOptions } from "./live/options.ts"
export type { Divergence, FeatureResult, RuleResult, TestReport } from "./live/report.ts"
export type { AdminRequest, Answered } from "./model/broker/requests.ts"
export type { KraftClusterConfig } from "./model/kraft/index.ts"
export { isQuorum, majority, overlap, tolerated } from "./model/quorum/index.ts"
export type { ClusterConfig } from "./model/zk-mode/index.ts"
export { type ZooKeeperConfig, type ZooKeeperState, zooKeeper } from "./model/zookeeper/index.ts"
export { assertScenario } from "./search/assert-scenario.ts"
export type { Counterexample, MetDefect, SearchReport } from "./search/report.ts"
export { type SearchOptions, search } from "./search/search.ts"
export type { SweepReport } from "./search/sweep.ts"
export { findScenario } from "./spec/find-scenario.ts"
export { type Override, parseOverride } from "./spec/overrides.ts"
export { type RunSettings, readScenario, type Scenario } from "./spec/scenario.ts"
export { type System, type SystemDefinition, system } from "./spec/system.ts"
export type { LiveOptions as SurviveLiveOptions, SurviveOptions } from "./survive/options.ts"
export { type ClusterReport, type SurviveReport, survive } from "./survive/survive.ts"
export { surviveLive } from "./survive/survive-live.ts"
export { type Judgement, judgeTrace } from "./trace/judge.ts"
export { readTrace, type Trace } from "./trace/read.ts"
export { storyText } from "./trace/story-text.ts"
export type { TraceData } from "./trace/trace.ts"
export { traceOf } from "./trace/violation.ts"
export { saveTrace, traceText } from "./trace/write.ts"
