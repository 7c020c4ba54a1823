import { useLayoutEffect } from "preact/hooks"

/** Gives keys their actions on the whole page. A key is named as in `ArrowLeft` or `Shift+ArrowLeft`. */
export function useKeys(actions: Readonly<Record<string, () => void>>): void {
  // `useEffect` would add the listener only after the first paint, and could miss a key.
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { key, ctrlKey, metaKey, altKey, shiftKey } = event
      const name = shiftKey ? `Shift+${key}` : key
      if (!Object.hasOwn(actions, name) || ctrlKey || metaKey || altKey) return
      event.preventDefault()
      actions[name]?.()
    }
    addEventListener("keydown", onKey)
    return () => removeEventListener("keydown", onKey)
  })
}
