// Says for each event at which moment it has ended, which is when the next event of a list begins. The manual's table
// of events is generated from it, and `examples.slow.test.ts` checks every event against it.

/** The moments at which an event can end. They have nothing to do with the ending of a run. */
export const endings = {
  stopped: "once the process has stopped",
  answered: "once the client has its response, or only a timeout or a fault could bring one",
  noticed: "once the client has noticed that its connection is closed",
  accepted: "once the controller has accepted the request, which it may not have committed yet",
  started: "once the process runs, before it has registered or caught up",
  atOnce: "at once, before any other process has noticed",
} as const

export type Ending = keyof typeof endings

const events: Readonly<Record<Exclude<Ending, "atOnce">, string>> = {
  stopped: "stop crash-while-loading",
  noticed: "disconnect",
  answered: `
    write read read-local read-committed lock watch create close-session begin-transaction send-record
    commit-transaction abort-transaction start-producer refuse-record give-up-record process-input poll-input abort-input`,
  accepted: `
    create-topic delete-topic add-partition set-min-isr reassign cancel-reassignment move elect-preferred elect-unclean
    remove-replica unregister-broker add-controller remove-controller allow-unclean`,
  started: `
    restart lose-disk lose-tail add-broker restart-rack restart-controller lose-controller-disk lose-controller-tail
    set-voters set-members restart-zookeeper lose-zookeeper-disk lose-zookeeper-tail`,
}

const byName = new Map(
  Object.entries(events).flatMap(([ending, names]) => names.split(/\s+/).map((name) => [name, ending as Ending])),
)

/** Every other event is a fault or a repair of one moment. */
export const endingOf = (name: string): Ending => byName.get(name) ?? "atOnce"
