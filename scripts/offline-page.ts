/** Code, which stays as it is, or a picture or link whose target is a relative path. */
const codeOrLink = /(`+)[\s\S]*?\1|(!?)\[([^[\]]*)\]\((?![a-z]+:|#)([^)#]+)[^)]*\)/g;

/**
 * Rewrites Markdown for the page of an extension that has no repository. There VS Code loads pictures and follows links
 * only on the web. So a picture is left out, and a link names its file, which the VSIX contains.
 */
export function offlinePage(markdown: string): string {
  const page = markdown.replace(codeOrLink, (all, code?: string, picture?: string, label?: string, file?: string) => {
    if (code !== undefined) return all;
    return picture === '!' ? '' : `${label} (\`${file}\`)`;
  });
  return `${page}\nThe documents that this page names are in the extension's folder. **Extensions: Open Extensions Folder** leads there.\n`;
}
