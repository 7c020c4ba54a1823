import { expect } from "vitest"
import type { z } from "zod"
import { applyStep } from "../../../src/engine/walk.ts"
import { zooKeeperConfig } from "../../../src/model/zookeeper/config.ts"
import { zooKeeper } from "../../../src/model/zookeeper/model.ts"
import type { ZooKeeperState } from "../../../src/model/zookeeper/state.ts"
import { run } from "./zookeeper.ts"

/** An ensemble that a test moves step by step. */
export function scripted({ zookeeper, ...given }: z.input<typeof zooKeeperConfig>) {
  const finer = { grain: "server", election: "oracleWithEpoch", ...zookeeper }
  const model = zooKeeper(zooKeeperConfig.parse({ clients: 0, ...given, zookeeper: finer }))
  let state = model.initial
  const next = (except?: string): ZooKeeperState | undefined =>
    model.actions
      .filter(({ kind, name }) => kind === "protocol" && name !== except)
      .flatMap(({ name, choices }) =>
        [...(typeof choices === "function" ? choices(state) : choices)].map((choice) =>
          applyStep(model, state, { action: name, choice }),
        ),
      )
      .find((after) => after !== undefined)
  return {
    now: (): ZooKeeperState => state,
    take(action: string, choice: unknown): void {
      state = run(model, state, [action, choice])
    },
    /** Runs the protocol, except for one action, until nothing is left to do. */
    settle(except?: string): void {
      for (let steps = 0, after = next(except); after !== undefined; steps += 1, after = next(except)) {
        expect(steps).toBeLessThan(200)
        state = after
      }
    },
  }
}
