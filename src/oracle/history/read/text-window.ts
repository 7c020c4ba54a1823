// Lets a parser read a text that arrives in pieces, although an event may span two of them. The parser gets a window,
// consumes the complete events in it, and leaves the rest for the next window.

import { limits, tooLong } from "./limits.ts"

/** A part of a text. Its reader sets `used` to the number of characters that it is done with. */
export interface TextWindow {
  readonly text: string
  readonly isLast: boolean
  used: number
}

/**
 * If the unread rest is this long, the window must grow to twice its length before the parser tries again. So a long
 * event takes linear time.
 */
const longRest = 2 ** 16

/** Moves a window over a text. Each one begins with the rest of the one before. */
export function* slideWindow(pieces: Iterable<string>): Iterable<TextWindow> {
  let text = ""
  let wanted = 0
  for (const piece of pieces) {
    text += piece
    if (text.length < wanted) continue
    const window = { text, isLast: false, used: 0 }
    yield window
    text = text.slice(window.used)
    if (text.length >= limits.characters) throw tooLong()
    wanted = text.length < longRest ? 0 : Math.min(text.length * 2, limits.characters)
  }
  yield { text, isLast: true, used: 0 }
}

export function* splitLines(pieces: Iterable<string>): Iterable<string> {
  for (const window of slideWindow(pieces)) {
    const { text, isLast } = window
    let at = 0
    for (let end = text.indexOf("\n"); end !== -1; end = text.indexOf("\n", at)) {
      yield text.slice(at, end)
      at = end + 1
    }
    window.used = at
    if (isLast && at < text.length) yield text.slice(at)
  }
}
