/** Characters that a terminal obeys instead of showing them, and those that turn the direction of a text. */
const unprintable = /[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu

/** A text from a file, with each control character written as an escape. */
export const escapeControlCharacters = (text: string): string =>
  text.replaceAll(unprintable, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`)
