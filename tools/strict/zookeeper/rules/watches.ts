import { convention, defineRules, guarantee } from "../../core/rule.ts"
import { guide } from "./sources.ts"

const semantics = guide("Semantics of Watches")

const guarantees = guide("What ZooKeeper Guarantees about Watches")

const persistent = guide("Persistent, Recursive Watches")

export const watchRules = defineRules({
  "data-watches-fire": guarantee("A watch on a node fires when the node is set or deleted", semantics),
  "exists-watches-fire": guarantee("A watch on a missing node fires when the node is created", semantics),
  "child-watches-fire": guarantee(
    "A watch on the children of a node fires when a child is created or deleted",
    semantics,
  ),
  "child-watches-see-the-delete": guarantee(
    "A watch on the children of a node fires when that node is deleted",
    semantics,
  ),
  "close-fires-watches": guarantee(
    "Watches fire for the ephemeral nodes that are deleted with their session",
    "ZooKeeper's DataTree.killSession",
  ),
  "events-have-a-cause": guarantee("Each event reports a change that has happened", semantics),
  "events-come-before-answers": guarantee(
    "A session gets an event before any response that shows its change",
    guarantees,
  ),
  "events-come-in-order": guarantee("A session gets its events in the order of the writes", guarantees),
  "watches-fire-once": convention("A watch fires once, and a session without a watch gets no event", guide("Watches")),
})

export const persistentWatchRules = defineRules({
  "persistent-watches-stay": guarantee(
    "A persistent watch fires for every change of its node and of the list of its children",
    persistent,
  ),
  "recursive-watches-see-descendants": guarantee(
    "A recursive watch fires for every create, set and delete at or below its node",
    persistent,
  ),
})

export const resumedWatchRules = defineRules({
  "missed-changes-fire-watches": guarantee(
    "A watch that is set again fires at once if its node has changed since the connection was lost",
    "ZooKeeper's DataTree.setWatches",
  ),
  "watches-move-with-the-session": guarantee(
    "A watch that is set again on a new connection fires at the next change",
    guide("Watches"),
  ),
})
