import { DecodeError } from "../wire/decode-error.ts"
import type { Api } from "../wire/kafka/messages.ts"
import type { SaslStep } from "../wire/sasl-server.ts"
import { type ApiRequest, type ApiResponse, errorFields, type ServedApi, toErrorCode } from "./api.ts"

/** The SASL authentication of one connection, with the states of Kafka's `SaslServerAuthenticator`. */
export class SaslLogin {
  isDone = false
  /** After SaslHandshake v0, tokens travel without a request around them. */
  isBare = false
  /** Why the connection must close after the current response. */
  failure: string | undefined
  readonly #mechanisms: ReadonlyMap<string, SaslStep>
  #step: SaslStep | undefined

  constructor(mechanisms: ReadonlyMap<string, SaslStep>) {
    this.#mechanisms = mechanisms
  }

  /** What handles a request before the client is admitted. Throws `DecodeError` if the request is not allowed yet. */
  handlerOf(api: Api, usual: ServedApi["handle"]): ServedApi["handle"] {
    if (api === "ApiVersions" && !this.#step) return usual
    if (api === "SaslHandshake" && !this.#step)
      return (request, { version }) => this.#choose(request as ApiRequest<"SaslHandshake">, version)
    if (api === "SaslAuthenticate" && this.#step)
      return (request) => {
        const authBytes = this.reply((request as ApiRequest<"SaslAuthenticate">).authBytes)
        return authBytes
          ? { authBytes }
          : errorFields(["SASL_AUTHENTICATION_FAILED", `Authentication failed: ${this.failure}`])
      }
    throw new DecodeError(`it sent ${api} before SASL authentication. Check the client's security.protocol`)
  }

  /** The server's next token, or undefined if the client is rejected. */
  reply(token: Buffer): Buffer | undefined {
    const result = this.#step?.(token.toString())
    this.#step = result?.next
    if (result === undefined) this.failure = "invalid username or password"
    else this.isDone = result.next === undefined
    return result && Buffer.from(result.reply)
  }

  #choose({ mechanism }: ApiRequest<"SaslHandshake">, version: number): ApiResponse<"SaslHandshake"> {
    const mechanisms = [...this.#mechanisms.keys()]
    this.#step = this.#mechanisms.get(mechanism)
    this.isBare = version === 0
    if (this.#step) return { mechanisms }
    this.failure = `its SASL mechanism is not one of ${mechanisms.join(", ")}`
    return { mechanisms, errorCode: toErrorCode("UNSUPPORTED_SASL_MECHANISM") }
  }
}
