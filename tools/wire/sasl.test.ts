import { expect, test } from "vitest"
import { fakeBroker, listening } from "../../test/helpers/serve/fake-broker.ts"
import { readAccess } from "./client-properties/read-access.ts"
import { KafkaConnection } from "./kafka/connection.ts"
import { errorCode } from "./kafka/errors.ts"
import { readRequest, writeResponse } from "./kafka/server-side.ts"
import { readMessages } from "./message-socket.ts"

function optionsFor(mechanism: string, password = "hunter2") {
  const settings = { "sasl.mechanism": mechanism, "sasl.username": "ann", "sasl.password": password }
  return { timeout: 600_000, ...readAccess("kafka", { "security.protocol": "SASL_PLAINTEXT", ...settings }, {}) }
}

test.each([
  ["r=NONCE1,s=c2FsdA==,i=4096", "v=AAAA", /signature is wrong/],
  ["r=NONCE1,s=c2FsdA==,i=4096", "", /signature is wrong/],
  ["r=NONCE1,s=c2FsdA==,i=4096", "e=invalid-proof", /rejected the user name or the password/],
  ["r=NONCE1,s=c2FsdA==,i=2000000000", "", /4096 to 100000 SCRAM iterations/],
  ["r=NONCE1,s=c2FsdA==,i=1", "", /4096 to 100000 SCRAM iterations/],
  ["r=other,s=c2FsdA==,i=4096", "", /does not match our request/],
])("SCRAM refuses a server that says %s and then %s", async (first, last, message) => {
  const { address } = await fakeBroker({
    SaslHandshake: () => ({}),
    SaslAuthenticate: ({ request }) => {
      const nonce = /^n,,n=ann,r=(.*)$/.exec(String(request.authBytes))?.[1]
      return { authBytes: Buffer.from(nonce === undefined ? last : first.replace("NONCE", nonce)) }
    },
  })
  await expect(KafkaConnection.open(address, optionsFor("SCRAM-SHA-256"))).rejects.toThrow(message)
})

test("a refusal that repeats the password is not quoted", async () => {
  const { address } = await fakeBroker({
    SaslHandshake: () => ({}),
    SaslAuthenticate: ({ request }) => ({
      errorCode: errorCode("SASL_AUTHENTICATION_FAILED"),
      errorMessage: String(request.authBytes),
    }),
  })
  await expect(KafkaConnection.open(address, optionsFor("PLAIN"))).rejects.toThrow(/^[a-z ]+ or the password$/)
})

test("after SaslHandshake v0 the tokens are bare, and a closed connection is a refusal", async () => {
  const apiKeys = [{ apiKey: 17, minVersion: 0, maxVersion: 0 }]
  const address = await listening((socket) => {
    const serve = async (): Promise<void> => {
      for await (const message of readMessages(socket))
        if (String(message) === "\0ann\0hunter2") socket.write(Buffer.alloc(4))
        else socket.write(writeResponse(readRequest(message), { apiKeys }))
    }
    serve().catch(() => socket.destroy())
  })
  const connection = await KafkaConnection.open(address, optionsFor("PLAIN"))
  expect(connection.isOpen).toBe(true)
  connection.close()
  await expect(KafkaConnection.open(address, optionsFor("PLAIN", "other"))).rejects.toThrow("or the password")
})
