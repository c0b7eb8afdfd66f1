import { pageStyles } from '../shared/page-styles.ts';
import { pictureStyles } from '../shared/picture-styles.ts';
import { textStyles } from '../shared/text-styles.ts';

/** A lesson as a page, in the panel and in the handbook. All colours are VS Code's. */
export const bookStyles = `${pageStyles}${pictureStyles}${textStyles}
.book { padding: 0 24px; font-size: 15px; }
article { max-width: 680px; margin: 0 auto; padding: 24px 0 40px; }
a { color: var(--vscode-textLink-foreground); }
p a, a:hover { text-decoration: underline; }
nav a { text-decoration: none; }
h1 { font-size: 1.85em; }
h2 { margin-bottom: 10px; font-size: 1.3em; line-height: 1.4; }
h3 { margin: 0 0 2px; font-size: .87em; font-weight: 600; }
[tabindex="-1"]:focus { outline: none; }
ul, ol { padding-left: 24px; }
.opening .muted { margin: 0; }
.opening h1 ~ p { font-size: 1.1em; }
.contents ol { columns: 240px; gap: 36px; margin: 0; padding: 10px 0 10px 26px; border-block: 1px solid var(--line); color: var(--vscode-descriptionForeground); font-size: 13px; line-height: 1.4; }
.contents li { break-inside: avoid; }
.contents a { display: block; padding: 3px 0; }
.contents .reading { font-weight: 700; }
.unnumbered { list-style: none; }
section { margin-top: 36px; }
section, .file { scroll-margin-top: 14px; }
.ordinal { margin-right: 6px; color: var(--vscode-descriptionForeground); font-weight: 400; }
.box { --tone: var(--vscode-descriptionForeground); margin: 0 0 12px; padding: 8px 14px; border-left: 3px solid var(--tone); background: color-mix(in srgb, var(--tone) 7%, transparent); }
.box > :last-child { margin-bottom: 0; }
.side-note { margin: 0 0 12px; padding: 8px 14px; border: 1px solid var(--line); border-radius: 3px; font-size: .93em; }
.side-note h3 { font-size: 1em; }
.side-note > :last-child { margin-bottom: 0; }
.task { --tone: var(--vscode-charts-blue); }
.result { --tone: var(--vscode-charts-green); }
.book pre code { padding: 8px 12px; font-size: .84em; line-height: 1.45; white-space: pre-wrap; }
.file h3 { margin: 0; padding: 3px 12px; border: 1px solid var(--line); border-bottom: 0; border-radius: 3px 3px 0 0; background: var(--vscode-editorWidget-background); font-weight: 400; }
.file pre code { border: 1px solid var(--line); border-radius: 0 0 3px 3px; background: none; }
pre { font-family: inherit; }
.commands { padding: 6px 12px; border: 1px solid var(--line); border-radius: 3px; background: var(--vscode-textCodeBlock-background); line-height: 1.45; list-style: none; }
.commands code { border-block: 2px solid transparent; background: none; font-size: .87em; }
.commands code::before { content: "$ " / ""; color: var(--vscode-descriptionForeground); }
.commands code[data-prompt]::before { content: attr(data-prompt) " "; }
.commands li { container-type: inline-size; }
.output { --fitting: calc((100cqw - 12px) / var(--columns) / .61); margin: 4px -12px 6px; padding: 5px 0; border-block: 1px solid var(--line); background: var(--vscode-editor-background); font-size: .8em; white-space: pre-wrap; tab-size: 3; outline-offset: -1px; }
li:last-child > .output { margin-bottom: -6px; border-bottom: 0; border-radius: 0 0 3px 3px; }
.output samp { display: block; font-family: var(--vscode-editor-font-family); }
.output samp > * { position: relative; display: block; padding: 0 8px 0 calc(27px + 4ch); text-indent: -4ch; }
.output mark { color: inherit; background: color-mix(in srgb, var(--vscode-charts-yellow) 16%, transparent); font-weight: 700; outline: 1px dashed var(--vscode-contrastBorder, transparent); outline-offset: -1px; }
.output mark::before { content: "►" / attr(data-label); position: absolute; left: 11px; text-indent: 0; }
.output .cut { color: var(--vscode-descriptionForeground); font-family: var(--vscode-font-family); }
.output .cut::after { content: " " attr(data-label); }
@media screen {
  .output.columns { overflow-x: auto; font-size: clamp(11px, var(--fitting), .8em); white-space: pre; }
  .output.columns samp { width: max-content; min-width: 100%; }
}
details { margin: 0 0 12px; }
details[open] { padding-left: 14px; border-left: 3px solid var(--line); }
summary { width: fit-content; color: var(--vscode-textLink-foreground); font-size: .93em; cursor: pointer; }
.question p { margin-bottom: 4px; font-weight: 600; }
.question ul { display: grid; grid-template-columns: auto 1fr; gap: 4px 10px; padding: 0; }
.question li { display: grid; grid-column: span 2; grid-template-columns: subgrid; align-items: baseline; }
.verdict { padding: 0 8px; border: 1px solid var(--line); border-radius: 10px; color: var(--vscode-descriptionForeground); font-size: .8em; text-align: center; white-space: nowrap; }
.right .verdict { border-color: var(--vscode-charts-green); color: inherit; background: color-mix(in srgb, var(--vscode-charts-green) 14%, transparent); font-weight: 600; }
dl { columns: 280px; gap: 28px; margin: 0; font-size: .9em; }
dl > div { padding-bottom: 8px; break-inside: avoid; }
dt { font-weight: 600; }
dt .muted { font-weight: 400; }
dd { margin: 0; }
@media screen and (min-width: 860px) {
  article:has(.contents) { display: grid; grid-template-columns: minmax(0, 1fr) 210px; gap: 0 40px; max-width: 930px; }
  .contents { position: sticky; top: 14px; grid-area: 1 / 2 / 3; align-self: start; max-height: calc(100vh - 64px); overflow: auto; }
  .contents ol { columns: auto; padding: 4px 4px 4px 38px; border: 0; border-left: 1px solid var(--line); }
  .passages > :first-child { margin-top: 16px; }
}
`;

/** What only the panel has. */
export const panelStyles = `
header { flex: none; display: flex; align-items: center; gap: 16px; padding: 4px 24px; border-bottom: 1px solid var(--line); font-size: 13px; white-space: nowrap; }
header span { flex: 1; overflow: hidden; text-overflow: ellipsis; }
.missing-needs { flex: none; margin: 0; padding: 6px 24px; border-bottom: 1px solid var(--line); background: var(--vscode-textBlockQuote-background); font-size: 13px; }
header .button { min-height: 26px; padding-block: 0; }
main { position: relative; flex: 1; overflow: auto; }
.start-here { float: right; min-height: 24px; margin: 2px 0 0 12px; font-size: 13px; }
section[data-target] > h2 { margin-left: -14px; padding-left: 10px; border-left: 4px solid var(--vscode-focusBorder); }
.side-note[data-target] { border-left: 4px solid var(--vscode-focusBorder); }
.frames .button { min-height: 26px; padding-block: 0; font-size: 13px; }
.neighbours { display: grid; grid-template-columns: 1fr 1fr; gap: 12px; margin-top: 28px; font-size: 14px; }
.neighbours .link { padding: 10px 14px; border: 1px solid var(--line); border-radius: 3px; }
`;
