/** Opens a TCP or TLS connection, and translates Node's error codes into messages that say which setting to check. */
import { connect, isIP, type Socket } from "node:net"
import { checkServerIdentity, connect as connectWithTls, type SecureContext } from "node:tls"
import { ConnectionError, formatAsSeconds } from "./connection-error.ts"

export interface Address {
  readonly host: string
  readonly port: number
}

export interface TlsSettings {
  /** The certificates that we trust, and our own with its key. */
  readonly context: SecureContext
  readonly checksCertificate: boolean
  readonly checksHost: boolean
}

export interface DialOptions {
  /** In milliseconds. */
  readonly timeout: number
  readonly tls?: TlsSettings | undefined
}

/** Connects, with TLS if it is given. Throws `ConnectionError`. */
export function dial(address: Address, { timeout, tls }: DialOptions): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = tls === undefined ? connect(address) : connectSecurely(address, tls)
    let isConnected = false
    const giveUp = (failure: ConnectionError): void => {
      clearTimeout(timer)
      socket.destroy()
      reject(failure)
    }
    const timer = setTimeout(() => {
      const missing = isConnected ? "no response to the TLS handshake" : "no connection"
      giveUp(new ConnectionError("timedOut", `timed out: ${missing} within ${formatAsSeconds(timeout)}`))
    }, timeout)
    const onError = (error: Error): void => giveUp(isConnected ? toTlsError(error) : toNetworkError(error))
    socket.on("error", onError)
    // An error after the TCP connection has been made is one of the TLS handshake.
    socket.once("connect", () => {
      isConnected = true
    })
    socket.once(tls === undefined ? "connect" : "secureConnect", () => {
      clearTimeout(timer)
      resolve(socket.setNoDelay())
    })
  })
}

function connectSecurely({ host, port }: Address, { context, checksCertificate, checksHost }: TlsSettings): Socket {
  return connectWithTls({
    host,
    port,
    ...(isIP(host) === 0 && { servername: host }),
    secureContext: context,
    rejectUnauthorized: checksCertificate,
    checkServerIdentity: checksHost ? checkServerIdentity : () => undefined,
  })
}

const networkReasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: "the connection was refused. Check that a server listens on this port",
  ENOTFOUND: "the host is unknown",
  EAI_AGAIN: "the host is unknown: no name server responded",
  EHOSTUNREACH: "there is no route to the host",
  ENETUNREACH: "there is no route to the host",
}

function toNetworkError({ code = "", message }: NodeJS.ErrnoException): ConnectionError {
  return new ConnectionError(
    ["EPIPE", "ECONNRESET"].includes(code) ? "closedByServer" : "unreachable",
    networkReasons[code] ?? `the connection failed (${code || message})`,
  )
}

/** With TLS 1.3, a server rejects a client only after the handshake. So these errors can come later too. */
export function toTlsError({ code = "", message }: NodeJS.ErrnoException): ConnectionError {
  if (["ECONNRESET", "EPIPE", "ERR_SSL_WRONG_VERSION_NUMBER", "ERR_SSL_PACKET_LENGTH_TOO_LONG"].includes(code))
    return new ConnectionError("closedByServer", "the server does not use TLS on this port. Check security.protocol")
  return new ConnectionError("denied", tlsReason(code, message))
}

function tlsReason(code: string, message: string): string {
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID")
    return "the server's certificate is for another host. Use that name, or leave ssl.endpoint.identification.algorithm empty"
  if (/ALERT_(BAD_CERT|CERT|UNKNOWN_CA)/.test(code))
    return `the server requires a client certificate that it trusts (${code}). Check ssl.keystore.location`
  if (code.startsWith("ERR_")) return `TLS failed (${code})`
  return `the server's certificate is not trusted (${message.split(";")[0]}). Check ssl.truststore.location or ssl.ca.location`
}
