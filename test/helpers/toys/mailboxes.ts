import { action, type Model } from "../../../src/engine/model.ts"

export interface Mailboxes {
  readonly nodes: readonly { readonly sent: number; readonly inbox: readonly number[] }[]
}

/** Each node sends some numbers to the next one. The model has no `components`. */
export function mailboxes(nodes: number, messages: number): Model<Mailboxes> {
  const choices = Array.from({ length: nodes }, (_, id) => id)
  return {
    name: "mailboxes",
    initial: { nodes: choices.map(() => ({ sent: 0, inbox: [] })) },
    actions: [
      action<Mailboxes, number>("Send", {
        kind: "workload",
        choices,
        guard: (state, id) => (state.nodes[id]?.sent ?? messages) < messages,
        effect(draft, id) {
          const sender = draft.nodes[id] as { sent: number }
          draft.nodes[(id + 1) % nodes]?.inbox.push(sender.sent++)
        },
      }),
      action<Mailboxes, number>("Receive", {
        kind: "protocol",
        choices,
        guard: (state, id) => state.nodes[id]?.inbox.length !== 0,
        effect: (draft, id) => draft.nodes[id]?.inbox.shift(),
      }),
    ],
  }
}
