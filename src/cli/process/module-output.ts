import { writeSync } from "node:fs"
import { maskSecrets } from "../../support/secrets/known.ts"

const stderrFd = 2
/** Milliseconds to wait for the reader of a full pipe. */
const retryDelay = 5

/** Sends all that this thread prints to stderr, at once. Node would keep it until the thread is idle, which a search never is. */
export function redirectOutput(): void {
  for (const stream of [process.stdout, process.stderr]) {
    // Some loggers write to the descriptor themselves.
    Object.assign(stream, { fd: stderrFd })
    stream._writev = (chunks, done) => {
      for (const { chunk, encoding } of chunks) writeAll(maskBytes(Buffer.from(chunk, encoding)))
      done()
    }
  }
}

function maskBytes(bytes: Buffer): Buffer {
  const text = bytes.toString()
  const masked = maskSecrets(text)
  return masked === text ? bytes : Buffer.from(masked)
}

function writeAll(bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length;)
    try {
      at += writeSync(stderrFd, bytes, at)
    } catch (error) {
      // Only a full pipe is worth waiting for. After any other error the module's output is dropped, as our own notes
      // would be.
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") return
      // Nobody notifies this new buffer, so the wait is a synchronous sleep.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, retryDelay)
    }
}
