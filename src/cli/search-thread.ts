import { type MessagePort, parentPort } from "node:worker_threads"
import { systems } from "../../properties/systems.ts"
import { neverReached } from "../commands/check/goal.ts"
import type { Plan } from "../commands/check/mixed/plan.ts"
import { newSubjects } from "../commands/check/mixed/subjects.ts"
import { type JobOrder, newWorker } from "../commands/check/mixed/work.ts"
import type { RunsTask, SearchTask } from "../commands/check/threads/jobs.ts"
import { joinRuns, joinSearch, noDeadlockIn } from "../engine/index.ts"
import { withAllowedLosses } from "../formats/spec/allowed-losses.ts"
import { propertiesByName } from "../formats/spec/system.ts"
import { invariant } from "../support/errors.ts"
import * as heap from "./process/heap.ts"

/** One of the other threads of a search or of random runs: receives a job, works until it is over, and waits for the next job. */
export function awaitTasks(): void {
  invariant(parentPort !== null, "a search thread is started by another thread")
  parentPort.on("message", doTask)
}

function doTask(task: SearchTask | RunsTask): void {
  const system = systems.find(({ name }) => name === task.system)
  invariant(system, `there is no model ${task.system}`)
  if ("plan" in task) {
    doJobs({ ...task.plan, system }, task.tallies)
    return
  }
  const { config } = task
  const model = system.model("runs" in task && task.isWatched ? system.watched?.(config) : config)
  const allProperties = [...propertiesByName(system, config), noDeadlockIn(model)]
  const named = task.properties.flatMap((wanted) => allProperties.filter(({ name }) => name === wanted))
  const properties = withAllowedLosses(model, named, task.allowedLosses ?? {})
  if ("runs" in task) {
    const judged = task.goal === undefined ? properties : [neverReached({ system, allProperties }, task.goal)]
    joinRuns(model, judged, task.runs, (tally) => task.tallies.postMessage(tally))
  } else joinSearch(model, properties, { symmetry: task.symmetry, verify: task.verify, heap }, task.memory, task.thread)
}

/** Does the jobs that arrive at a port. The first thread does a job that fails here in its turn, and reports the error. */
function doJobs(plan: Plan, jobs: MessagePort): void {
  const work = newWorker(plan, {
    subjects: newSubjects(plan),
    knownDefects: plan.knownDefects,
    shouldStop: () => false,
  })
  jobs.on("message", (order: JobOrder) => {
    try {
      jobs.postMessage(work(order))
    } catch {
      jobs.close()
    }
  })
}
