import { execFileSync } from "node:child_process"

export const storePassword = "store-secret"
export const keyPassword = "key-secret"

/**
 * Makes stores in a folder, as an operator does with keytool. An authority signs a client with an RSA key. The server has an EC
 * key, and signs itself for 127.0.0.1.
 */
export function makeStores(folder: string): void {
  function keytool(command: string): void {
    execFileSync("keytool", `-J-XX:TieredStopAtLevel=1 ${command} -noprompt`.split(" "), {
      cwd: folder,
      stdio: "pipe",
    })
  }
  const store = (name: string): string => `-keystore ${name} -storepass ${storePassword}`
  const copy = `-importkeystore -srckeystore all.p12 -srcstorepass ${storePassword} -srcalias client -deststorepass ${storePassword}`
  keytool(`-genkeypair -alias server -keyalg EC -dname CN=server -ext san=ip:127.0.0.1 ${store("server.p12")}`)
  keytool(`-genkeypair -alias authority -keyalg EC -dname CN=authority -ext bc:c ${store("all.p12")}`)
  keytool(`-genkeypair -alias client -keyalg RSA -dname CN=client -signer authority ${store("all.p12")}`)
  keytool(`-exportcert -rfc -alias server -file server.pem ${store("server.p12")}`)
  keytool(`-exportcert -rfc -alias authority -file authority.pem ${store("all.p12")}`)
  keytool(`-importcert -file server.pem ${store("trust.p12")}`)
  keytool(`-importcert -file server.pem -storetype JKS ${store("trust.jks")}`)
  keytool(`${copy} -destkeystore client.p12`)
  keytool(`${copy} -destkeystore java8.p12 -J-Dkeystore.pkcs12.legacy`)
  keytool(`${copy} -destkeystore client.jks -deststoretype JKS -destkeypass ${keyPassword}`)
}
