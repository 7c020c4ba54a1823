import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { readTrace } from "../trace/read.ts"
import { formatMermaid } from "./mermaid.ts"
import { drawDiagram } from "./picture.ts"

const diagram = (name: string, says = "A property") => {
  const { model, data } = readTrace(join(packageRoot, "traces", name), systems)
  const picture = drawDiagram(model, { ...data, where: data.where ?? {} })
  return formatMermaid(picture, { says, isBroken: true, verdict: "✗ violated" })
}

test("a trace is a sequence diagram in a fenced block, with the step that violates the property in red", () => {
  expect(diagram("bugs/KAFKA-7128.yaml")).toMatchInlineSnapshot(`
    "\`\`\`mermaid
    sequenceDiagram
      accTitle: A property
      participant p1 as client 1
      participant p2 as controller 2
      participant p3 as broker 1
      participant p4 as broker 2
      participant p5 as broker 3
      participant p6 as ZooKeeper 1
      Note over p1,p6: At the start: broker 1 empty · broker 2 leads ·<br/>broker 3 empty · leader 2 · epoch 0 · ISR 2,3,1<br/>· min ISR 2 · controller 2
      p1->>p4: record
      Note over p4: 1. broker 2 appends r1
      p3->>p4: 2. fetch
      p4->>p3: fetch response
      Note over p3: 3. broker 1 replicates r1
      p3->>p4: 4. fetch
      p4->>p2: AlterPartition
      p4->>p6: request
      p6->>p4: response or event
      p2->>p4: AlterPartition response
      p4->>p1: produce response
      Note over p4,p5: 5. broker 2 finds broker 3 too slow for the ISR<br/>broker 3 leaves the ISR<br/>r1 is acknowledged<br/>ISR: 2,1 · acked: r1
      p4->>p6: request
      p6->>p4: response or event
      p2->>p3: LeaderAndIsr
      p2->>p4: LeaderAndIsr
      p2->>p5: LeaderAndIsr
      p2->>p3: UpdateMetadata
      p2->>p4: UpdateMetadata
      p2->>p5: UpdateMetadata
      Note over p3,p5: 6. a preferred election starts for orders-0<br/>broker 1 is elected leader of epoch 1 and has<br/>high watermark 0<br/>brokers 2 and 3 follow broker 1 in epoch 1<br/>leader: 1 · epoch: 1
      rect rgba(220, 50, 50, 0.2)
        p5->>p3: fetch
        p3->>p2: AlterPartition
        p4->>p6: request
        p6->>p4: response or event
        p2->>p3: AlterPartition response
        Note over p5: ✗ 7. broker 3 joins the ISR<br/>ISR: 2,1,3
      end
      Note over p1,p6: ✗ violated: A property
    \`\`\`"
  `)
})

test("healing and loops are marked", () => {
  expect(diagram("bugs/KAFKA-13091.yaml")).toContain("Faults stop here. The rest is automatic.")
  expect(diagram("bugs/KAFKA-10706.yaml")).toMatch(/\n {2}loop forever\n(?: {4}.*\n)+ {2}end\n/)
})

test("text never becomes syntax", () => {
  const text = diagram("bugs/KIP-101.yaml", "end; <script>alert(1)</script> `x` #1 %% \n loop")
  expect(text).toContain("accTitle: end#59; #60;script#62;alert(1)#60;/script#62; #96;x#96; #35;1 #37;#37; loop")
  expect(text.split("\n").filter((line) => line.trim() === "loop")).toEqual([])
  expect(text.match(/```/g)).toHaveLength(2)
})
