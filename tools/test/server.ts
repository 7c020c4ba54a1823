// The interface between the test and a system. `kafka/` and `zookeeper/` each implement `TestedServer`, and throw these
// errors to say why a request has no response that can be checked.

import type { ExchangeFields } from "../strict/core/pattern.ts"
import type { ClientSecurity } from "../wire/access.ts"
import type { ConcurrentWorkload, WorkloadContext } from "./concurrent/workload.ts"
import type { VersionUse } from "./report.ts"

/** The server hung, closed the connection, or sent something that is no response. The message says which. */
export class MissingResponseError extends Error {
  /** The API and the version of the request, where these can differ. */
  readonly via: string | undefined

  constructor(message: string, via?: string) {
    super(message)
    this.via = via
  }
}

/** The server has no version of an API that can carry this request. The rest of the command is left out. */
export class NotOfferedError extends Error {}

/**
 * A setting, a limit or a missing permission stands in the way of a request, so its response says nothing about the
 * server.
 */
export class BlockedError extends Error {
  /** The request has changed nothing, so the run can go on with its next command. */
  readonly isHarmless: boolean
  /** The server does not show the setting. The response may be wrong after all. */
  readonly isGuess: boolean

  constructor(reason: string, { isHarmless = false, isGuess = false } = {}) {
    super(reason)
    this.isHarmless = isHarmless
    this.isGuess = isGuess
  }
}

/** A response that violates a rule. */
export interface RuleViolation {
  readonly rule: string
  readonly answer: ExchangeFields
  /** It might have become right with more time. */
  readonly mayLag: boolean
}

/**
 * Backoff in milliseconds while a server is not ready. It starts low because a short lag should not slow a run down.
 */
export const retryBackoff = { first: 5, max: 200 }

/** The test ends before a request has its response, so there is nothing to check. */
export class TestStoppedError extends Error {}

/** A response, and how it came. */
export interface TestResponse {
  readonly answer: ExchangeFields
  /** The API and its version, where they can differ. */
  readonly via?: string | undefined
  /** For each message that was read, its name and the number of bytes after its last field. */
  readonly surplus?: readonly (readonly [message: string, bytes: number])[]
}

/** The connections of one run. All that it creates has a name that no other run uses. */
export interface TestRunClient {
  /** Sends a request of the model. */
  send(f: string, request: ExchangeFields, age: number): Promise<TestResponse>
  /** The setting, if any, under which a correct server gives this response. */
  findExemption?(violation: RuleViolation): BlockedError | undefined
  /** Removes what the run has created, as far as it can. Never throws. */
  close(): Promise<void>
}

/**
 * A live server, or a cluster of them, that has been found safe to test. The test reaches it only through this
 * interface. Everything that it creates there has a name with the test's prefix, and `close` removes it.
 */
export interface TestedServer<Offer = unknown> {
  /** Describes the server, such as "3 brokers". */
  readonly about: string
  /** What the server supports, such as its API versions. The strict model reads it. */
  readonly offer: Offer
  /** The setting or the ACL that keeps the test from a whole feature. */
  blockers?(feature: string): string | undefined
  /** The setting or the ACL that keeps the clients of the second phase from using a feature. */
  concurrentBlockers?(feature: string): string | undefined
  /** How the test has adapted to the server. */
  notes?(): readonly string[]
  /**
   * Once `isOver`, a client that waits for the server may throw `TestStoppedError`. It avoids the API versions in
   * `without`.
   */
  newClient(isOver: () => boolean, without: readonly string[]): TestRunClient
  /** The clients of the second phase. */
  createWorkload(context: WorkloadContext): ConcurrentWorkload
  isAlive(): Promise<boolean>
  /** The API versions that the server offers, and those that were used so far. */
  versions(): readonly VersionUse[]
  /** Removes what clients have left, and returns the names of all that is still there. Never throws. */
  close(): Promise<readonly string[]>
}

/** What a client needs to connect. */
export interface TestConnectOptions {
  /** `ownPrefix`, and random letters that no other test has. */
  readonly prefix: string
  /** In milliseconds. */
  readonly timeout: number
  readonly access: ClientSecurity
  readonly allowAdvertised: boolean
  readonly allowShared: boolean
  readonly shouldStop?: () => boolean
}
