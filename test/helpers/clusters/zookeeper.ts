import type { Model } from "../../../src/engine/model.ts"
import { applyStep } from "../../../src/engine/walk.ts"
import type { ZooKeeperState } from "../../../src/model/zookeeper/state.ts"
import { invariant } from "../../../src/support/errors.ts"

/** For tests: takes steps by name. Each must be enabled. */
export function run<S extends object>(
  model: Model<S>,
  from: S,
  ...steps: readonly (readonly [action: string, choice: unknown])[]
): S {
  return steps.reduce((state, [action, choice]) => {
    const after = applyStep(model, state, { action, choice })
    invariant(after, `${action} ${JSON.stringify(choice)} is not enabled`)
    return after
  }, from)
}

/** For tests: whether a step is enabled. */
export const canRun = <S extends object>(model: Model<S>, state: S, action: string, choice: unknown): boolean =>
  applyStep(model, state, { action, choice }) !== undefined

/** For tests: the steps by which a plain client connects to a server. */
export const connecting = (client: string, server: number) =>
  [
    ["ClientConnects", { client, server }],
    ["ServeRequest", { client, server }],
    ["ClientReceives", { client }],
  ] as const

/** For tests: the messages on their way from a server to a client. */
export const sentTo = (state: ZooKeeperState, client: string, server: number) =>
  state.zkChannels[`zk${server}>${client}`] ?? []
