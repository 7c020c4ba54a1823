import { dropSecrets } from "../secrets/drop.ts"
import { loadYaml } from "./library.ts"

/** The text of a YAML file with `***` for each secret. Its comments go too, because they may have an old password. */
export function dropSecretsFromYaml(text: string): string {
  const yaml = loadYaml()
  const document = yaml.parseDocument(text, { schema: "core" })
  yaml.visit(document, {
    Node(_key, node, path) {
      node.comment = node.commentBefore = null
      const pair = path.findLast(yaml.isPair)
      if (!yaml.isScalar(node) || pair === undefined || pair.key === node) return
      const value = dropSecrets(node.value, String(pair.key))
      // `***` needs quotes, because YAML reads a leading `*` as an alias. A number's `format` no longer applies.
      if (value !== node.value) Object.assign(node, { value, type: "QUOTE_DOUBLE", format: undefined })
    },
  })
  document.comment = document.commentBefore = null
  return document.toString({ lineWidth: 0 })
}
