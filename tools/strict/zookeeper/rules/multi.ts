import { convention, defineRules, guarantee } from "../../core/rule.ts"
import { prepareWrite } from "./sources.ts"

const manual = "ZooKeeper's Java API, ZooKeeper.multi"

const source = "ZooKeeper's PrepRequestProcessor, case OpCode.multi"

export const multiRules = defineRules({
  "valid-multis-succeed": guarantee("A multi succeeds if each of its operations does", manual),
  "later-parts-see-earlier-ones": guarantee("Each operation of a multi sees the result of the earlier ones", source),
  "multi-fails-with-any-part": guarantee("A multi fails if one of its writes fails", manual),
  "check-guards-a-multi": guarantee("A multi fails if it checks a missing node or a wrong version", prepareWrite),
  "multi-applies-every-part": guarantee("After a multi that succeeded, reads show all its writes", manual),
  "failed-multi-changes-nothing": guarantee("After a multi that failed, reads show none of its writes", manual),
  "multi-returns-each-result": guarantee(
    "A multi returns one result for each operation, and the new version for each set",
    manual,
  ),
  "multi-names-the-error": convention("A multi that fails has the error of the operation that failed", source),
  "multi-marks-the-other-parts": convention(
    "In a multi that fails, earlier operations have the code Ok, and later ones RuntimeInconsistency",
    source,
  ),
  "multi-has-one-zxid": convention("All changes of a multi have the zxid of its response", source),
})
