import type { RealClusterPlan } from "../../tools/real-servers/kafka-settings.ts"
import { type RelayInterceptor, startRelay } from "../../tools/wire/relay.ts"

/** A relay through which one broker reaches itself, so that a run can delay the coordinator's response to a verification. */
export interface VerificationLink {
  /** Makes the broker advertise the relay. The clients of a run do not use that address. */
  readonly adjust: NonNullable<RealClusterPlan["adjust"]>
  /** Holds the next response. It resolves once that has arrived, with the function that delivers it. */
  holdResponse(): Promise<() => void>
  close(): Promise<void>
}

const host = "127.0.0.1"

/** A part of the client id with which a leader sends AddPartitionsToTxn. Markers have a connection of their own. */
const verifier = "AddPartitionsManager"

export async function openVerificationLink(): Promise<VerificationLink> {
  let brokerPort = 0
  let onResponse: ((deliver: () => void) => void) | undefined

  function intercept(): RelayInterceptor {
    let isVerifier = false
    return (bytes, side) => {
      if (side === "client") isVerifier ||= bytes.includes(verifier)
      const notify = onResponse
      if (side === "client" || !isVerifier || notify === undefined) return bytes
      onResponse = undefined
      return new Promise((resolve) => notify(() => resolve(bytes)))
    }
  }

  const relay = await startRelay({ target: () => ({ host, port: brokerPort }), intercept })
  return {
    adjust(_server, settings) {
      brokerPort = Number(/PLAINTEXT:\/\/[\d.]+:(\d+)/.exec(`${settings.listeners}`)?.[1])
      return { ...settings, "advertised.listeners": `PLAINTEXT://${host}:${relay.address.port}` }
    },
    holdResponse: () =>
      new Promise((resolve) => {
        onResponse = resolve
      }),
    close: relay.close,
  }
}
