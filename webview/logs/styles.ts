/** One for each index of a pod's colour. Red is left to failures. */
const podColours = ['Blue', 'Green', 'Magenta', 'Yellow', 'Cyan', 'BrightBlack'];
/** By their number in a sequence, from 1. */
const lineColours = ['Red', 'Green', 'Yellow', 'Blue', 'Magenta', 'Cyan'];

/** Mixed with the text's colour, a terminal's colour is readable on the background of every theme. */
const readable = (colour: string) => `color-mix(in srgb, ${colour} 60%, var(--vscode-editor-foreground))`;

/** The reversed column keeps the end in sight, unless the user has scrolled up. */
export const logsStyles = `
search { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 8px; padding: 6px 10px; border-bottom: 1px solid var(--line); font-size: 13px; }
search.active { border-bottom: 2px solid var(--vscode-focusBorder); padding-bottom: 5px; }
search input[type=text] { flex: 1 1 9em; width: 0; padding: 0 6px; }
select { max-width: 100%; height: 25px; font: inherit; color: var(--vscode-dropdown-foreground); background: var(--vscode-dropdown-background); border: 1px solid var(--vscode-contrastBorder, var(--vscode-descriptionForeground)); border-radius: 3px; }
#count:empty { display: none; }
.log { display: flex; flex: 1; flex-direction: column-reverse; min-height: 0; overflow-y: auto; outline-offset: -1px; color: var(--vscode-editor-foreground); font-family: var(--vscode-editor-font-family); font-size: var(--vscode-editor-font-size); line-height: 1.4; }
.flood { padding: 2px 10px 2px 6px; border-bottom: 1px solid var(--line); font-size: 13px; }
.rows { flex: 1 0 auto; padding: 4px 10px 4px 6px; }
.block { content-visibility: auto; contain-intrinsic-block-size: auto 140em; }
.entry { padding-left: calc(6px + 2ch); border-left: 4px solid var(--pod, transparent); text-indent: -2ch; white-space: pre-wrap; word-break: normal; }
.source { color: ${readable('var(--pod)')}; }
.mark { color: var(--vscode-descriptionForeground); word-break: keep-all; }
.failed { color: var(--vscode-errorForeground); }
.bold, .failed { font-weight: bold; }
${podColours.map((name, index) => `.pod-${index} { --pod: var(--vscode-terminal-ansi${name}); }`).join('\n')}
${lineColours.map((name, index) => `.ansi-${index + 1} { color: ${readable(`var(--vscode-terminal-ansi${name})`)}; }`).join('\n')}
`;
