import { Heading } from "./heading.tsx"
import type { ChaosPage } from "./page-data.ts"

export function ChaosView({ page }: { readonly page: ChaosPage }) {
  return (
    <main class="test">
      <Heading page={page} />
      <ol>
        {page.story.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ol>
      {page.remarks.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </main>
  )
}
