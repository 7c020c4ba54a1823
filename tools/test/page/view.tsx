import { Heading } from "../../../src/page/heading.tsx"
import type { ShownDivergence, ShownFeature, TestPage } from "./data.ts"

/** The page of a test of a live server: the features, each divergence, and every rule with its count. */
export function TestView({ page }: { readonly page: TestPage }) {
  return (
    <main class="test">
      <Heading page={{ ...page, notes: [] }} />
      <Features page={page} />
      {page.notes.map((note) => (
        <p class="note" key={note}>
          {note}
        </p>
      ))}
      {page.divergences.length > 0 && <h2>Divergences</h2>}
      {page.divergences.map((one) => (
        <Divergence key={one.id} divergence={one} original={page.original} />
      ))}
      <h2>Rules</h2>
      {page.features.map((feature) => (
        <Rules key={feature.cells[0]} feature={feature} />
      ))}
    </main>
  )
}

function Features({ page: { heads, features } }: { readonly page: TestPage }) {
  return (
    <table class="failures features">
      <thead>
        <tr>
          {[...heads, "Remarks"].map((head) => (
            <th scope="col" key={head}>
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {features.map(({ cells: [name, result, rules, checks], remark, isBad }) => (
          <tr key={name}>
            <th scope="row">
              <a href={`#rules-of-${name}`}>{name}</a>
            </th>
            <td class={isBad ? "bad" : ""}>{result}</td>
            <td>{rules}</td>
            <td>{checks}</td>
            <td class="text">{remark}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Divergence({ divergence, original }: { readonly divergence: ShownDivergence; readonly original: string }) {
  const { id, mark, labels, says, source, lines, expected, rate, isKnown, isBad } = divergence
  return (
    <details class="card" id={id} open={!isKnown}>
      <summary>
        <strong class={isBad ? "bad" : ""}>{`${mark} ${id}`}</strong> <span class="note">{labels}</span>
      </summary>
      <p>{says}.</p>
      <p class="source">Source: {source}</p>
      <ol>
        {lines.map(({ request, via, answer }, index) => (
          <li key={`${index} ${request}`}>
            {request} <span class="note">{via && `[${via}]`}</span>
            {index < lines.length - 1 && ` → ${answer}`}
          </li>
        ))}
      </ol>
      <dl>
        <dt>This server</dt>
        <dd class="bad">{lines.at(-1)?.answer}</dd>
        <dt>{original}</dt>
        <dd>{expected}</dd>
      </dl>
      {rate !== undefined && <p class="note">{rate}</p>}
    </details>
  )
}

function Rules({
  feature: {
    cells: [name],
    rules,
  },
}: {
  readonly feature: ShownFeature
}) {
  return (
    <table class="failures rules" id={`rules-of-${name}`}>
      <caption>{name}</caption>
      <thead>
        <tr>
          <th scope="col">Rule</th>
          <th scope="col">What it says</th>
          <th scope="col">Checks</th>
        </tr>
      </thead>
      <tbody>
        {rules.map((rule) => (
          <tr key={rule.name}>
            <th scope="row">
              {`${rule.mark} ${rule.name}`}
              <p class="note">{rule.kind}</p>
            </th>
            <td class="text">
              {rule.says}.<p class="source">{rule.source}</p>
            </td>
            <td>{rule.count}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
