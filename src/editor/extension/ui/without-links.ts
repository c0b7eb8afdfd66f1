/** A notification makes links of Markdown, also to commands. Words from a server or a file must not have any. */
export const withoutLinks = (text: string): string => text.replaceAll('](', '] (');
