/** The course map's style sheet; all colours are VS Code's. */
export const courseStyles = `
header { flex: none; padding: 14px 24px 0; border-bottom: 1px solid var(--line); }
header > *, main > div { max-width: 680px; margin: 0 auto; }
header > div { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 6px 16px; }
header h1 { margin: 0; }
header input[type=text] { width: 250px; max-width: 100%; padding: 3px 10px; font-size: 13px; }
nav { display: flex; flex-wrap: wrap; gap: 0 18px; padding-top: 6px; font-size: 13px; }
nav button { padding: 6px 0; border-bottom: 2px solid transparent; color: var(--vscode-descriptionForeground); }
nav [aria-current] { border-color: var(--vscode-focusBorder); color: var(--vscode-foreground); }
main { position: relative; flex: 1; overflow: auto; padding: 16px 24px 24px; }
section { margin-bottom: 22px; }
h2 { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 10px; font-size: 15px; }
.muted { font-weight: 400; }
.next .row { margin-bottom: 12px; }
.next p, .hours p { margin-bottom: 6px; }
.hours { padding-top: 14px; border-top: 1px solid var(--line); }
.bar { display: flex; gap: 2px; margin-bottom: 4px; align-items: center; }
.bar span { flex: 1; height: 3px; background: var(--line); }
.bar .done { height: 7px; background: var(--vscode-focusBorder); }
.way { margin: 0; padding: 0; list-style: none; }
.way li { position: relative; display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: start; }
.way .read { padding: 6px 8px; font-size: 13px; }
.core, .desktop-only { padding: 0 6px; border: 1px solid var(--vscode-focusBorder); border-radius: 9px; font-size: 11px; white-space: nowrap; vertical-align: 1px; }
.desktop-only { border-color: var(--vscode-descriptionForeground); }
.passage { display: grid; grid-column: 1 / 3; margin: 0 0 4px 39px; padding: 2px 10px; border-left: 2px solid var(--line); font-size: 13px; line-height: 1.5; }
.passage:hover { background: var(--vscode-list-hoverBackground); }
mark { color: var(--vscode-foreground); background: none; font-weight: 700; }
.way li:has(+ :not(.coming))::before { content: ""; position: absolute; left: 17px; top: 28px; bottom: -8px; border-left: 1px solid var(--line); }
.lesson { display: grid; grid-template-columns: 19px 1fr auto; gap: 0 12px; width: 100%; padding: 6px 8px; border-radius: 3px; }
.lesson strong { font-weight: 600; }
button.lesson:hover { background: var(--vscode-list-hoverBackground); }
.about { grid-column: 2 / 4; }
.stop { height: 19px; margin-top: 2px; border: 1.5px solid var(--vscode-descriptionForeground); border-radius: 50%; font-size: 12px; font-weight: 700; line-height: 16px; text-align: center; }
.stop.broken { border-radius: 3px; }
.done .stop { border-color: var(--vscode-focusBorder); background: var(--vscode-button-background); color: var(--vscode-button-foreground); }
[aria-current] > .lesson { background: color-mix(in srgb, var(--vscode-focusBorder) 10%, transparent); }
[aria-current] .stop { border: 2px solid var(--vscode-focusBorder); }
.coming .stop { border-style: dotted; }
.coming strong { color: var(--vscode-descriptionForeground); font-weight: 400; }
dl { margin: 0; }
.way + dl:not(:empty) { margin-top: 14px; }
.documents details { padding: 8px 0; border-top: 1px solid var(--line); }
.documents .heading { display: flex; align-items: baseline; gap: 0 10px; margin: 8px 0 0; font-size: 14px; font-weight: 600; }
.documents summary .heading { display: inline-flex; max-width: calc(100% - 24px); margin: 0; font-size: 15px; }
.documents ul { margin: 0; padding: 0; list-style: none; }
.section-body { margin-left: 4px; padding-left: 12px; border-left: 1px solid var(--line); }
.step-link { display: grid; grid-template-columns: 19px 1fr; gap: 8px; width: 100%; padding: 2px 4px; border-radius: 3px; }
.step-link:hover { background: var(--vscode-list-hoverBackground); }
.step-link .link { margin-right: 6px; }
dt { display: flex; align-items: baseline; gap: 8px; font-weight: 600; }
dd { margin: 0 0 14px; }
dd .link { min-height: 24px; margin-right: 14px; font-size: 13px; }
.record { padding-top: 12px; border-top: 1px solid var(--line); }
.stored-labs .row { align-items: center; }
.record h3 { margin: 8px 0 0; }
.record ul { margin: 0; padding-left: 20px; }
.practice section, .class section { margin-bottom: 14px; }
.practice p, .practice .row { margin-bottom: 6px; }
.practice .row, .class .row { align-items: center; }
.practice label { display: inline-flex; align-items: center; gap: 6px; min-height: 24px; }
.practice input[type=checkbox] { flex: none; width: 15px; height: 15px; margin: 0; accent-color: var(--vscode-focusBorder); }
.practice input[type=text] { width: 250px; max-width: 100%; padding: 2px 10px; font-family: var(--vscode-editor-font-family); }
:is(.practice, .class) [aria-invalid=true] { border-color: var(--vscode-errorForeground); }
.practice select { max-width: 100%; min-height: 30px; padding: 0 6px; border: 1px solid var(--vscode-dropdown-border, var(--line)); border-radius: 2px; color: var(--vscode-dropdown-foreground); background: var(--vscode-dropdown-background); font: inherit; }
.error { color: var(--vscode-errorForeground); }
.callout { padding: 8px 14px 2px; border-left: 3px solid var(--vscode-focusBorder); background: var(--vscode-textBlockQuote-background); }
.score h3 { display: flex; align-items: baseline; gap: 10px; margin: 8px 0 0; font-size: 14px; }
.score h3 :last-child { margin-left: auto; }
summary { cursor: pointer; }
.score details > div { margin: 4px 0 10px 5px; padding-left: 14px; border-left: 1px solid var(--line); font-size: 13px; }
code { padding: 1px 3px; border-radius: 3px; color: inherit; background: var(--vscode-textCodeBlock-background); font-family: var(--vscode-editor-font-family); font-size: 0.92em; }
pre code { display: block; padding: 8px 12px; white-space: pre-wrap; }
.score .good, .class [data-state=done] { --tone: var(--vscode-charts-green); }
.score .bad, .class [data-state=stuck] { --tone: var(--vscode-errorForeground); }
.score .sign { color: var(--tone); font-weight: 700; }
.score:first-child { padding-bottom: 14px; border-bottom: 1px solid var(--line); }
.score .verdict { display: flex; gap: 14px; padding: 12px 16px; border: 1px solid var(--tone); border-radius: 4px; background: color-mix(in srgb, var(--tone) 8%, transparent); }
.score .verdict .sign { flex: none; width: 36px; height: 36px; border: 1px solid transparent; border-radius: 50%; color: var(--vscode-editor-background); background: var(--tone); font-size: 22px; line-height: 34px; text-align: center; }
.score .verdict h2 { margin: 0; outline: none; font-size: 20px; }
.callout .button:not(.primary) { border-color: var(--line); background: var(--vscode-editor-background); color: inherit; }
.assignment code { padding: 0 8px 0 0; background: none; font-size: 24px; font-weight: 600; user-select: all; }
body:has(.class) :is(header, nav) { padding-top: 0; }
body:has(.class) header h1 { position: absolute; clip-path: inset(50%); }
body:has(.class) header > div > :not(h1) { display: none; }
main:has(.class) { padding: 4px 12px; }
main > div:has(> .class) { max-width: none; }
.class .row { margin-bottom: 2px; }
.class h2 { flex: 1; margin: 0; }
.class form { display: flex; gap: 4px; margin-right: 8px; }
.class input[type=text] { width: 220px; min-height: 24px; padding: 0 8px; font-size: 13px; }
#class-code-status { margin: 0; overflow: hidden; font-size: 13px; line-height: 20px; text-overflow: ellipsis; white-space: nowrap; }
#class-code-status.error { white-space: normal; }
#class-code-status:not(:empty) + .class-grid { max-height: max(200px, 100vh - 116px); }
.class h3 { margin: 8px 0 2px; font-size: 14px; }
.class .button { min-height: 24px; padding: 0 10px; font-size: 13px; }
.class dl { display: grid; grid-template-columns: fit-content(40%) 1fr; font-size: 13px; white-space: pre-wrap; }
.class dt, .class dd { margin: 0; padding: 3px 14px 3px 0; border-top: 1px solid var(--line); }
.class dialog { width: 820px; padding: 0 20px 6px; border: 1px solid var(--vscode-focusBorder); border-radius: 4px; color: inherit; background: var(--vscode-editor-background); }
.class dialog::backdrop { background: rgb(0 0 0 / 40%); }
.class dialog .row { position: sticky; top: 0; padding: 12px 0 6px; background: inherit; }
.class-grid { max-height: max(200px, 100vh - 96px); overflow: auto; scroll-padding: 86px 0 0 130px; }
.class-grid table { width: 100%; border-spacing: 0; font-size: 12px; line-height: 15px; white-space: nowrap; cursor: pointer; }
.class-grid :is(th, td) { min-width: 13px; padding: 0; border: solid var(--vscode-editor-background); border-width: 0 0 1px 1px; font-weight: 400; text-align: center; }
.class-grid :is(thead, th:first-child) { position: sticky; background: var(--vscode-editor-background); }
.class-grid thead { top: 0; z-index: 1; vertical-align: bottom; }
.class-grid thead span { display: block; max-height: 82px; margin: 0 auto 2px; overflow: hidden; font-size: 11px; line-height: 13px; text-overflow: ellipsis; writing-mode: vertical-rl; }
.class-grid .few thead span { max-width: 110px; margin: 0 6px; font-size: inherit; line-height: inherit; writing-mode: horizontal-tb; }
.class-grid th:first-child { left: 0; max-width: 130px; padding: 0 4px; overflow: hidden; text-align: left; text-overflow: ellipsis; }
.class-grid .count { padding: 0 4px; text-align: right; }
.class-grid :is(.result, .stopped) { padding: 0 6px; text-align: left; }
.class-grid .stopped { width: 100%; min-width: 160px; max-width: 0; }
.class-grid .stopped div { display: flex; gap: 10px; }
.class-grid .stopped div > * { overflow: hidden; text-overflow: ellipsis; }
.class-grid .stopped div > span { flex-shrink: 4; min-width: 60px; }
.class-grid .stopped b { font-weight: 600; }
.class-grid .part { border-left-color: var(--vscode-descriptionForeground); }
.class-grid tbody tr:is(:hover, :focus-within) > * { border-bottom-color: var(--vscode-focusBorder); }
.class-grid :is(th, td):is(:hover, :focus-visible) { outline: 2px solid var(--vscode-focusBorder); outline-offset: -1px; }
.class [data-state] { background: color-mix(in srgb, var(--tone, transparent) 26%, transparent); }
.class [data-state=begun] { --tone: var(--vscode-charts-blue); }
.class [data-state=shown] { --tone: var(--vscode-charts-yellow); }
.class [data-state=skipped] { --tone: var(--vscode-descriptionForeground); }
.class [data-state=stuck] { color: var(--vscode-editor-background); background: var(--tone); font-weight: 700; }
.legend { display: flex; flex-wrap: wrap; gap: 0 12px; margin: 2px 0 8px; font-size: 12px; white-space: nowrap; }
.legend b { display: inline-block; width: 16px; line-height: 15px; text-align: center; }
.legend bdi { flex: 1 1 300px; overflow: hidden; text-overflow: ellipsis; }
`;
