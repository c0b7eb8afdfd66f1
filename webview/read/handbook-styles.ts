/** Outside VS Code, the handbook brings a light theme of its own. */
const theme = {
  'font-family': '"Segoe UI", system-ui, "Malgun Gothic", "Apple SD Gothic Neo", sans-serif',
  'editor-font-family': 'Consolas, Menlo, "Liberation Mono", monospace',
  foreground: '#1f2328',
  descriptionForeground: '#59636e',
  focusBorder: '#005fb8',
  'editor-background': '#fff',
  'editorWidget-background': '#f6f8fa',
  'widget-border': '#d1d9e0',
  'textCodeBlock-background': '#f3f4f6',
  'textLink-foreground': '#005fb8',
  'terminal-ansiCyan': '#0598bc',
  'terminal-ansiMagenta': '#bc05bc',
  'charts-blue': '#1a85ff',
  'charts-green': '#388a34',
  'charts-purple': '#652d90',
  'charts-red': '#e51400',
  'charts-yellow': '#bf8803',
};
const variables = Object.entries(theme).map(([name, value]) => `--vscode-${name}: ${value};`);

/** What the handbook adds to the style of a lesson's page, on a screen and on paper. */
export const handbookStyles = `
:root { ${variables.join(' ')} }
html, body { display: block; height: auto; overflow: visible; }
article, #glossary { border-top: 2px solid var(--vscode-foreground); }
#contents, #glossary { max-width: 930px; margin: 0 auto; padding: 32px 0; }
#contents h1 { font-size: 2.4em; }
#contents nav { columns: 280px 2; gap: 32px; font-size: .93em; }
#contents nav > div { break-inside: avoid; }
#contents h2 { margin-bottom: 2px; font-size: 1.1em; }
#contents ol { padding: 0; list-style: none; }
#contents li { display: grid; grid-template-columns: 2.8em 1fr; align-items: baseline; }
a.term { color: inherit; }
figure svg { min-width: 0; }
.strip { display: grid; gap: 8px; margin: 12px 0; }
.strip figure { margin: 0; padding: 6px; border: 1px solid var(--line); border-radius: 3px; }
@page { margin: 16mm 18mm; @bottom-center { content: counter(page); font: 9pt sans-serif; } }
@media print {
  .book { padding: 0; font-size: 10pt; line-height: 1.5; }
  .muted, .text-table, figcaption { font-size: 9pt; }
  article, #contents, #glossary { max-width: none; padding: 0; border: 0; }
  article:has(.contents), #glossary { break-before: page; }
  article:not(:has(.contents)) { margin-top: 40px; break-inside: avoid; }
  .strip { grid-template-columns: 1fr 1fr; }
  section { margin-top: 20px; }
  h1, h2, h3, h4 { break-after: avoid; }
  figure, pre, tr, .box, .commands li, .question { break-inside: avoid; }
  .output.columns { font-size: clamp(5.5pt, var(--fitting), .8em); }
  figure svg, figure .dg { max-width: 420px; }
  .file pre { break-inside: auto; orphans: 4; widows: 4; }
  .book pre code, figure [role=img] { overflow: visible; }
  .book a { color: inherit; text-decoration: none; }
  .contents, .to-contents, .to-lab, details:not([open]) { display: none; }
}
`;
