import { convention, defineRules, guarantee } from "../../core/rule.ts"
import { guide, prepareCreate, prepareWrite } from "./sources.ts"

export const nodeRules = defineRules({
  "valid-writes-succeed": guarantee("A write succeeds if its nodes and versions are as it requires", prepareWrite),
  "create-returns-its-path": guarantee(
    "The response to a create has the path of the new node",
    "ZooKeeper's FinalRequestProcessor.processRequest",
  ),
  "create-never-overwrites": guarantee("A create of a node that exists is rejected", prepareCreate),
  "create-needs-a-parent": guarantee("A create below a missing node is rejected", prepareCreate),
  "missing-nodes-cannot-change": guarantee("A set or a delete of a missing node is rejected", prepareWrite),
  "parents-cannot-be-deleted": guarantee("A delete of a node that has children is rejected", prepareWrite),
  "get-returns-the-last-write": guarantee(
    "A get returns all bytes of the last write, and fails if the node is missing",
    guide("Data Access"),
  ),
  "exists-finds-the-nodes": guarantee(
    "An exists finds a node from its create until its delete",
    guide("Consistency Guarantees"),
  ),
  "children-are-listed": guarantee(
    "A node lists each of its children once, and a missing node has no list",
    "ZooKeeper's DataTree.getChildren",
  ),
  "reads-never-go-back": guarantee(
    "A read may miss the writes of other sessions, but shows no state older than its session has seen",
    guide("Consistency Guarantees"),
  ),
  "sync-catches-up": guarantee(
    "After a sync, a session sees the writes of all other sessions",
    guide("Consistency Guarantees"),
  ),
  "errors-name-their-cause": convention(
    "A rejected request gets ZooKeeper's error, such as NoNode, NodeExists, NotEmpty or BadVersion",
    prepareWrite,
  ),
  "null-data-differs-from-empty": convention(
    "Null data is read as null, and empty data as empty",
    "ZooKeeper's DataTree.getData",
  ),
  "bad-paths-are-refused": convention(
    "A create is rejected if a name in its path is empty, is a dot, or has a control character",
    "ZooKeeper's PathUtils.validatePath",
  ),
})

export const ephemeralRules = defineRules({
  "ephemerals-name-their-owner": guarantee(
    "The ephemeralOwner of an ephemeral node is its session, and that of any other node is 0",
    guide("Stat Structure"),
  ),
  "ephemerals-have-no-children": guarantee("A create below an ephemeral node is rejected", guide("Ephemeral Nodes")),
  "close-removes-ephemerals": guarantee(
    "When a session is closed, its ephemeral nodes are gone",
    guide("Ephemeral Nodes"),
  ),
  "close-keeps-other-nodes": guarantee(
    "When a session is closed, all nodes that it does not own stay",
    guide("Ephemeral Nodes"),
  ),
})

export const sequenceRules = defineRules({
  "sequence-numbers-rise": guarantee(
    "The name of a sequential node ends in ten digits, above all earlier numbers of its parent",
    guide("Sequence Nodes"),
  ),
  "sequence-numbers-count-creates": convention(
    "The number of a sequential node is the count of all earlier creates below its parent",
    prepareCreate,
  ),
})
