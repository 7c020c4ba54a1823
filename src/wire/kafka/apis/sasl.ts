import { array, bytes, type Definitions, int16, int64, string } from "../fields.ts"

/** Requests that log a client in. */
export const saslApis = {
  SaslHandshake: {
    key: 17,
    versions: [0, 1],
    flexibleSince: Number.POSITIVE_INFINITY,
    request: { mechanism: string },
    answer: { errorCode: int16, mechanisms: array(string) },
  },
  SaslAuthenticate: {
    key: 36,
    versions: [0, 2],
    flexibleSince: 2,
    request: { authBytes: bytes },
    answer: { errorCode: int16, errorMessage: string.nullable(), authBytes: bytes, sessionLifetimeMs: int64.since(1) },
  },
} as const satisfies Definitions
