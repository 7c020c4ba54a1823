import { convention, defineRules, guarantee } from "../../core/rule.ts"
import { guide, prepareWrite } from "./sources.ts"

const stat = guide("Stat Structure")

const answering = "ZooKeeper's FinalRequestProcessor.processRequest"

export const statRules = defineRules({
  "version-counts-sets": guarantee("The version of a node is the number of sets since its create", stat),
  "wrong-versions-are-refused": guarantee(
    "A set or a delete with another version than that of the node is rejected",
    prepareWrite,
  ),
  "zxids-rise": guarantee("Each write has a higher zxid than all writes before it", guide("Time in ZooKeeper")),
  "close-takes-a-zxid": convention(
    "The close of a session has a zxid of its own, like a write",
    "ZooKeeper's PrepRequestProcessor, case OpCode.closeSession",
  ),
  "answers-carry-the-newest-zxid": convention(
    "The header of a response has at least the zxid of the last change that it can show",
    answering,
  ),
  "cversion-counts-child-changes": convention(
    "The cversion of a node counts the creates and deletes of its children",
    stat,
  ),
  "num-children-counts-children": convention("The numChildren of a node is the number of its children", stat),
  "data-length-counts-bytes": convention("The dataLength of a node is the number of bytes in its data", stat),
  "czxid-names-the-create": convention("The czxid of a node is the zxid in the response to its create", stat),
  "mzxid-names-the-last-set": convention(
    "The mzxid of a node is the zxid of its last set, or else of its create",
    stat,
  ),
  "pzxid-names-the-last-child-change": convention(
    "The pzxid of a node is the zxid of the last create or delete of a child, or else of its own create",
    stat,
  ),
  "ctime-is-the-time-of-the-create": convention(
    "The ctime of a node never changes, and is not before the time of an earlier write",
    stat,
  ),
  "mtime-is-the-time-of-the-last-set": convention(
    "The mtime of a node begins as its ctime, and each set moves it to the time of that set",
    stat,
  ),
})

export const create2Rules = defineRules({
  "create2-returns-the-stat": convention("The response to a create2 has the stat of the new node", answering),
})
