/** A JSON object or array. Its numbers stay text, so that a 64-bit id is not rounded. */
export function parseJson(text: string): object | undefined {
  if (!/^\s*[{[]/.test(text)) return undefined
  try {
    JSON.parse(text)
    return JSON.parse(
      text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|(-?\d[\d.eE+-]*)/g, (all, number) => (number ? `"${number}"` : all)),
    )
  } catch {
    return undefined
  }
}
