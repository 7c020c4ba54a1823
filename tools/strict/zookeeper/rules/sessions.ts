import { defineRules, guarantee } from "../../core/rule.ts"
import { guide } from "./sources.ts"

export const sessionRules = defineRules({
  "sessions-resume": guarantee(
    "With its id and password, a session resumes over a new connection to any server",
    guide("Sessions"),
  ),
  "ephemerals-outlive-connections": guarantee(
    "An ephemeral node stays when its session loses a connection and resumes",
    guide("Ephemeral Nodes"),
  ),
  "resume-needs-the-password": guarantee(
    "A session cannot be resumed with a wrong password",
    "ZooKeeper's ZooKeeperServer.reopenSession",
  ),
  "closed-sessions-stay-closed": guarantee(
    "A session that was closed cannot be resumed",
    "ZooKeeper's ZooKeeperServer.revalidateSession",
  ),
  "pipelined-requests-run-in-order": guarantee(
    "Requests that a session sends without waiting take effect in their order",
    guide("Consistency Guarantees"),
  ),
})
