/** Why a connection could not be made, or has ended. */
export type ConnectionErrorKind =
  /** Refused, an unknown host, no route. */
  | "unreachable"
  /** TLS or SASL has failed. Another try does not help. */
  | "denied"
  | "timedOut"
  | "closedByUs"
  | "closedByServer"
  /** The length of a message is negative, or above the limit. */
  | "badLength"
  /** A message cannot be read. */
  | "garbled"
  /** A response to a request that must get none, such as a write with acks=0. */
  | "answeredSendOnly"
  /** A response with an id that no open request has. */
  | "unasked"
  | "outOfOrder"

/** Its message is for users. It begins in lower case, follows the address of the server, and holds no secret. */
export class ConnectionError extends Error {
  readonly kind: ConnectionErrorKind

  constructor(kind: ConnectionErrorKind, message: string) {
    super(message)
    this.kind = kind
  }
}

/** For `catch`: returns a `ConnectionError`, and throws any other error again. */
export function asConnectionError(error: unknown): ConnectionError {
  if (error instanceof ConnectionError) return error
  throw error
}

export const formatAsSeconds = (milliseconds: number): string => `${Number((milliseconds / 1000).toFixed(1))} s`
