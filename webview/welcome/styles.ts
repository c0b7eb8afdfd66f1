import { secondaryBorder } from '../shared/button-border.ts';

/** The welcome page's style sheet; all colours are VS Code's. */
export const welcomeStyles = `
html, body { height: 100%; margin: 0; padding: 0; }
body { color: var(--vscode-foreground); background: var(--vscode-editor-background); font-family: var(--vscode-font-family); font-size: 15px; line-height: 1.6; overflow-wrap: anywhere; }
main { box-sizing: border-box; min-height: 100%; max-width: 600px; display: flex; flex-direction: column; justify-content: center; align-items: flex-start; padding: 24px 36px 48px; }
h1 { margin: 0 0 12px; font-size: 28px; line-height: 1.3; font-weight: 600; text-wrap: balance; }
p { margin: 0; text-wrap: pretty; }
code { display: block; width: fit-content; margin: 6px 0; padding: 2px 8px; border-radius: 3px; font-family: var(--vscode-editor-font-family); font-size: 0.92em; color: inherit; background: var(--vscode-textCodeBlock-background); }
.missed, .missed strong { display: block; }
.missed + .missed { margin-top: 14px; }
.begin { flex-wrap: wrap; display: flex; align-items: center; gap: 14px; margin: 24px 0 18px; }
.more { flex-basis: 100%; font-size: 14px; }
.more .link { display: block; min-height: 26px; text-align: start; }
.ring { width: 24px; height: 24px; }
.ring[hidden], .begin[hidden] { display: none; }
.links { display: flex; flex-wrap: wrap; gap: 0 18px; margin-top: 4px; font-size: 13px; }
.links button { min-height: 24px; }
.start { min-height: 40px; padding: 6px 22px; border: 1px solid var(--vscode-button-border, transparent); border-radius: 2px; font: inherit; line-height: 1.3; color: var(--vscode-button-foreground); background: var(--vscode-button-background); cursor: pointer; }
.start:hover { background: var(--vscode-button-hoverBackground); }
.start.secondary { color: var(--vscode-button-secondaryForeground); background: var(--vscode-button-secondaryBackground); border-color: ${secondaryBorder}; }
.start.secondary:hover { background: var(--vscode-button-secondaryHoverBackground); }
.start[aria-disabled=true] { opacity: 0.7; cursor: default; }
h1:focus { outline: none; }
.option { flex-basis: 100%; padding: 8px 14px; border: 1px solid ${secondaryBorder}; border-radius: 2px; font: inherit; text-align: start; color: var(--vscode-button-secondaryForeground); background: var(--vscode-button-secondaryBackground); cursor: pointer; }
.option:hover { background: var(--vscode-button-secondaryHoverBackground); }
.small { min-height: 1.6em; font-size: 13px; color: var(--vscode-descriptionForeground); }
.trouble { color: var(--vscode-errorForeground); }
.link { padding: 0; border: 0; background: none; font: inherit; color: var(--vscode-textLink-foreground); cursor: pointer; }
.link:hover { color: var(--vscode-textLink-activeForeground); text-decoration: underline; }
.languages { display: flex; gap: 6px; margin-top: 4px; font-size: 13px; color: var(--vscode-descriptionForeground); }
.languages button { min-height: 24px; }
.languages [aria-pressed=true] { font-weight: 600; color: inherit; cursor: default; text-decoration: none; }
button:focus-visible { outline: 2px solid var(--vscode-focusBorder); outline-offset: 2px; }
:lang(ko) { line-height: 1.75; word-break: keep-all; }
:lang(ko) h1 { line-height: 1.4; }
@media (max-width: 420px) { main { padding: 20px 20px 32px; } h1 { font-size: 24px; } }
`;
