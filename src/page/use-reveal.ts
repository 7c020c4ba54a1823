import { useLayoutEffect, useRef } from "preact/hooks"

/** `nearest` scrolls as little as it can. */
type Place = "nearest" | "center"

/**
 * Scrolls to an element whenever its id or one of `changes` is new. At first it goes to the middle, where the steps that
 * have led to it are visible too. Only the pane around the element scrolls, so the controls never move.
 */
export function useReveal(id: string | undefined, place: Place, changes: readonly unknown[] = []): void {
  const isFirst = useRef(true)
  useLayoutEffect(() => {
    const element = id === undefined ? null : document.getElementById(id)
    if (element !== null) reveal(element, isFirst.current ? "center" : place)
    isFirst.current = false
  }, [id, ...changes])
}

function reveal(element: Element, place: Place): void {
  const pane = element.closest(".pane")
  if (pane === null) return
  const view = pane.getBoundingClientRect()
  const box = element.getBoundingClientRect()
  // The headings stick to the top of the pane, so the visible area begins below them.
  const headings = [pane.querySelector(".heads, thead"), element.parentElement?.querySelector(":scope > .heading")]
  const top = headings.reduce((sum, one) => sum + (one?.getBoundingClientRect().height ?? 0), view.top)
  const isFar = box.bottom < top || box.top > view.bottom + view.height
  pane.scrollTop += measureScroll([box.top, box.bottom], [top, view.top + pane.clientHeight], isFar ? "center" : place)
  // A row is wider than a narrow pane, and what it has changed matters most.
  const part = [".state.new", ".state.holding", ".arrow text"].map((one) => element.querySelector(one)).find(Boolean)
  const { left, right } = (part ?? element).getBoundingClientRect()
  if (right - left < view.width)
    pane.scrollLeft += measureScroll([left - margin, right + margin], [view.left, view.left + pane.clientWidth], place)
}

/** In pixels. */
const margin = 24

type Span = readonly [from: number, to: number]

/** How far to scroll along one axis. Of an element that does not fit, the beginning is shown. */
function measureScroll([from, to]: Span, [first, last]: Span, place: Place): number {
  const wanted = place === "center" ? (from + to - first - last) / 2 : Math.max(0, to - last)
  return Math.min(wanted, from - first)
}
