/** Escapes a text for an element or a quoted attribute of XML or HTML. A tab is escaped too, because XML reads it as a space in an attribute. */
export const escapeMarkup = (text: string): string => text.replaceAll(/[&<>"\t]/g, (sign) => `&#${sign.charCodeAt(0)};`)
