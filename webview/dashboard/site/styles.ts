import { dashboardStyles } from '../styles.ts';

/** The editor's styles, kept inside the viewer. VS Code's variables get the colours of the page around it. */
export const siteStyles: string = `
body {
  --vscode-foreground: var(--ink); --vscode-descriptionForeground: var(--muted);
  --vscode-editor-background: var(--page); --vscode-editorWidget-background: var(--surface);
  --vscode-focusBorder: var(--accent); --vscode-textLink-foreground: var(--accent);
  --vscode-button-background: var(--accent); --vscode-button-foreground: var(--page);
  --vscode-dropdown-border: var(--edge); --vscode-editor-font-family: ui-monospace, Consolas, monospace;
  --vscode-charts-blue: var(--accent); --vscode-charts-green: var(--good);
  --vscode-charts-yellow: var(--warn); --vscode-charts-red: var(--bad);
  --vscode-charts-purple: #7b3fd0;
  --vscode-terminal-ansiMagenta: #c4308f; --vscode-terminal-ansiCyan: #0b8794;
  --track: var(--line);
}
@media (prefers-color-scheme: dark) {
  body { --vscode-charts-purple: #bd96ff; --vscode-terminal-ansiMagenta: #f583c5; --vscode-terminal-ansiCyan: #4fd1db; }
}
#viewer {
  font-size: 13px; overflow-wrap: anywhere;
  ${dashboardStyles}
  th, td { vertical-align: middle; }
  .times, .grid { margin-bottom: 8px; }
}
@media (min-width: 900px) {
  main { position: relative; }
  h1 { margin-right: 440px; }
  #viewer .times { position: absolute; top: 14px; right: 20px; flex-wrap: nowrap; max-width: 430px; }
  #viewer .times select { min-width: 0; }
}
`;
