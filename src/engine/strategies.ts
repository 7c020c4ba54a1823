/** The ways in which random runs can pick their next step. The first is the default. */
export const strategies = ["swarm", "uniform", "priorities", "actionPriorities", "events", "races"] as const

/** How random runs pick their next step: see `strategy` of `explore`. */
export type Strategy = (typeof strategies)[number]

/** Whether a run consists of a few events. Such a run decides its length by itself, and always heals. */
export const hasEvents = (strategy: Strategy): strategy is "events" | "races" =>
  strategy === "events" || strategy === "races"
