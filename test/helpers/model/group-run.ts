import type { Draft } from "immer"
import { groupProperties } from "../../../properties/groups/index.ts"
import { heal } from "../../../src/engine/healing.ts"
import { applyEffect, initialState, type Model, type Property, replay } from "../../../src/engine/index.ts"
import { checkPropertyAt } from "../../../src/formats/trace/judge.ts"
import { groupsConfig, promptInGroups } from "../../../src/model/groups/config.ts"
import { consumerGroups, createGroupSetup } from "../../../src/model/groups/model.ts"
import type { GroupModelState, GroupSetup } from "../../../src/model/groups/state.ts"
import { invariant } from "../../../src/support/errors.ts"

/** A consumer group that a test moves step by step. Everything is prompt except `slow`. */
export class GroupRun {
  readonly world: GroupSetup
  readonly model: Model<GroupModelState>
  state: GroupModelState

  constructor(given: object, ...slow: string[]) {
    const config = groupsConfig.parse({
      ...given,
      prompt: Object.keys(promptInGroups).filter((kind) => !slow.includes(kind)),
    })
    this.world = createGroupSetup(config)
    this.model = consumerGroups(config)
    this.state = initialState(this.model)
  }

  /** A string is the name of a consumer. */
  step(action: string, of: string | object): this {
    const choice = typeof of === "string" ? { consumer: of } : of
    const [, next] = replay({ ...this.model, initial: this.state }, [{ action, choice }]).states
    invariant(next, `${action} is not possible`)
    this.state = next
    return this
  }

  settle(): this {
    this.state = heal(this.model, this.state, 1_000).state
    return this
  }

  /** Does what only a mutant would do. */
  forge(change: (draft: Draft<GroupModelState>, world: GroupSetup) => void): this {
    this.state = applyEffect(this.state, (draft) => void change(draft, this.world))
    return this
  }

  /** Whether the state violates a property, or reaches a goal. */
  shows(name: string): boolean {
    const property = groupProperties(this.world).find((one) => one.name === name)
    invariant(property, `no property ${name}`)
    const { state } = this
    const where =
      property.kind === "afterHealing"
        ? property.broken(state)
        : checkPropertyAt(property as Property<object>, state, state, { action: "", choice: {} })
    return where !== null
  }
}
