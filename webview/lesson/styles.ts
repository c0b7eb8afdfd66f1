import { warningColour } from '../shared/warning-colour.ts';

/** The lesson panel's style sheet; all colours are VS Code's. */
export const lessonStyles = `
body { --side: max(20px, (100vw - 560px) / 2); --gap: 8px; overflow-y: auto; line-height: 1.5; }
body:lang(ko) { line-height: 1.6; }
p, ul, ol, blockquote, pre, .row { margin-bottom: var(--gap); }
.right, .complete { --status: var(--vscode-charts-green); }
.wrong { --status: var(--vscode-charts-red); }
.warning, .advice, .held-up, .gaps { --status: ${warningColour}; }
.info { --status: var(--vscode-charts-blue); }
.right, .complete, .wrong, .advice, .held-up, .gaps { --tint: color-mix(in srgb, var(--status) var(--tint-share, 11%), var(--vscode-editor-background)); }
.vscode-high-contrast { --tint-share: 0%; }
.status-icon { flex: none; width: 1.15em; height: 1.15em; margin-right: 6px; vertical-align: -0.2em; fill: var(--status); }
.status-icon .sign { fill: none; stroke: var(--vscode-editor-background); stroke-width: 1.8; stroke-linecap: round; stroke-linejoin: round; }
@media (max-width: 440px) { body { --side: 12px; } }
header { flex: none; padding: 0 var(--side); }
.facts { display: flex; gap: 14px; color: var(--vscode-descriptionForeground); font-size: 12px; line-height: 24px; }
.facts span:first-child { flex: 1; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.facts span, .facts button { white-space: nowrap; }
.facts button { color: var(--vscode-textLink-foreground); }
.facts button:hover { color: var(--vscode-foreground); text-decoration: underline; }
.bar { display: flex; gap: 3px; margin: 0 0 -4px; padding: 0; list-style: none; }
.bar li { flex: 1; }
.bar button { display: block; width: 100%; height: 24px; }
.bar button::after { content: ""; display: block; height: 4px; border-radius: 1px; background: var(--line); }
.bar .done::after { background: var(--vscode-charts-green); }
.bar [data-played]::after { background: repeating-linear-gradient(90deg, var(--vscode-charts-green) 0 3px, transparent 3px 6px); }
.bar [aria-current]::after { background: var(--vscode-focusBorder); height: 6px; }
.bar [data-optional]:not(.done, [aria-current])::after { box-sizing: border-box; height: 6px; border: 1px dashed var(--vscode-descriptionForeground); background: none; }
.bar :disabled { cursor: default; }
main { position: relative; flex: 1; min-height: 35vh; overflow: auto; padding: 4px var(--side) 0; }
main:has(.page-end) { display: flex; flex-direction: column; }
main > :first-child { flex: 1 0 auto; }
/* A row sticks only within its parent's box, so the groups of rows have no box. */
.warnings, .warnings > div:not(.notice), .checklist, .checks, .gaps { display: contents; }
main [data-pin] { flex: none; margin: 0 calc(-1 * var(--side)); padding-inline: var(--side); outline-offset: -2px; }
.page-end { flex: none; }
.page-end > :not(.note) { margin: 2px 12px 2px -4px; }
.variant-choice { display: flex; flex-wrap: wrap; align-items: center; gap: 4px; margin: 2px 0 12px; font-size: 13px; }
.variant-choice span { margin-right: 6px; }
.variant-choice button { min-height: 28px; padding: 0 12px; border: 1px solid var(--line); border-radius: 3px; }
.variant-choice button:last-of-type { margin-right: 6px; }
.variant-choice button:hover { background: var(--vscode-list-hoverBackground); }
.variant-choice button[aria-pressed=true] { border-color: var(--vscode-focusBorder); background: color-mix(in srgb, var(--vscode-focusBorder) 10%, var(--vscode-editor-background)); font-weight: 600; cursor: default; }
.variant-choice [aria-pressed=true]::before { content: "✓ " / ""; }
.title { display: flex; align-items: flex-start; justify-content: space-between; gap: 12px; margin: 0 0 8px; }
.title h1 { margin: 0; font-size: 19px; line-height: 26px; }
.title .type { flex: none; margin-top: 3px; padding: 0 9px; border: 1px solid var(--line); border-radius: 10px; color: var(--vscode-descriptionForeground); font-size: 12px; line-height: 18px; }
.notice { border-left: 3px solid var(--vscode-editorInfo-foreground); padding: 8px 14px; margin: 0 0 14px; background: var(--vscode-textBlockQuote-background); }
.notice:empty { display: none; }
.notice .link { margin-left: 12px; font-size: 13px; }
.notice p { margin: 0 0 8px; }
.error { color: var(--vscode-errorForeground); }
.said { margin: 0 0 var(--gap); line-height: 1.5; border-left: 2px solid var(--line); padding: 0 0 0 10px; color: var(--vscode-descriptionForeground); font-size: 13px; }
.said :is(p, dd) { margin: 0; }
.said dl { display: grid; grid-template-columns: max-content 1fr; align-items: baseline; gap: 6px 12px; margin: 4px 0 0; }
.said dd { color: var(--vscode-foreground); }
.said strong { font-weight: 600; }
fieldset { border: 0; margin: 12px 0; padding: 0; min-width: 0; }
fieldset > p { margin: 6px 0 0; }
legend { padding: 0; margin: 0 0 4px; font-weight: 600; }
.options { display: grid; gap: 3px; }
.option { flex: auto; display: flex; align-items: center; gap: 8px; min-height: 28px; padding: 2px 10px; border: 1px solid var(--line); border-radius: 3px; cursor: pointer; }
.option:hover { background: var(--vscode-list-hoverBackground); }
.option:has(:checked) { border-color: var(--vscode-focusBorder); background: color-mix(in srgb, var(--vscode-focusBorder) 10%, var(--vscode-editor-background)); }
.option:has(:focus-visible) { outline: 1px solid var(--vscode-focusBorder); outline-offset: 2px; }
.option input { flex: none; width: 15px; height: 15px; margin: 0; accent-color: var(--vscode-focusBorder); outline: none; }
.option:is(.right, .wrong) { position: relative; border-color: var(--status); box-shadow: inset 0 0 0 1px var(--status); background: var(--tint); }
.option:is(.right, .wrong) input { opacity: 0; }
.option .status-icon { position: absolute; left: 9px; pointer-events: none; }
.reply { margin: 0 0 5px 17px; padding: 2px 0 2px 15px; border-left: 2px solid var(--status); }
.reply > strong:first-child { color: color-mix(in srgb, var(--status) 80%, var(--vscode-foreground)); }
.field { display: block; margin: 0 0 var(--gap); }
.field > span { display: block; margin-bottom: 4px; }
.loading { display: flex; align-items: center; gap: 10px; }
.ring { width: 20px; height: 20px; }
input[type=text] { max-width: 320px; padding: 3px 10px; }
input[type=text][aria-invalid=true] { border-color: var(--vscode-errorForeground); outline-color: var(--vscode-errorForeground); }
.ask .field { display: flex; flex-wrap: wrap; align-items: center; gap: 2px 10px; }
.ask .field > span { flex: 1 240px; margin: 0; font-size: 13px; line-height: 1.25; }
.ask input { flex: 0 170px; min-width: 0; }
.ask .error { margin: 0; font-size: 13px; }
.ask .error:not(:empty) { margin: -6px 0 var(--gap); }
textarea { height: 60px; resize: vertical; }
.command { display: flex; align-items: center; gap: 8px; margin: 0 0 2px; padding: 1px 1px 1px 10px; min-height: 26px; border: 1px solid var(--line); border-radius: 3px; background: var(--vscode-textCodeBlock-background); }
.commands { margin: 0 0 var(--gap); }
:is(main, .warnings) .button { min-height: 26px; padding: 0 12px; font-size: 13px; }
.command code { flex: 1; min-width: 0; background: none; font-size: 13px; line-height: 1.4; }
.command:has(.own) { min-height: 24px; border: 1px dashed currentColor; background: none; color: var(--vscode-descriptionForeground); font-size: 13px; }
.command .button { flex: none; min-height: 24px; padding: 0 10px; background: var(--vscode-editor-background); }
.commands .row { margin: 3px 0 0; }
.commands .row .button { min-height: 24px; }
.commands .muted { margin: 0; }
.field .row, .field .hint { margin: 6px 0 0; }
.checklist { line-height: 1.4; }
.caption, .checks li, .gaps [data-pin], .branch { background: var(--vscode-editorWidget-background); }
/* Only one box is amber: the advice, or else the checklist, or else the gaps. */
.complete [data-pin], main:not(:has(.advice)) .held-up [data-pin], main:not(:has(.advice, .held-up)) .pressed { box-shadow: inset 3px 0 var(--status); background: var(--tint); }
.caption { display: flex; align-items: center; gap: 6px; height: 24px; border-top: 1px solid var(--line); color: var(--vscode-descriptionForeground); font-size: 12px; white-space: nowrap; }
.caption.alone { justify-content: end; }
.caption .link { flex: none; line-height: 24px; }
.caption .idle:not(:focus) { visibility: hidden; }
.caption .reason { flex: 1; overflow: hidden; text-overflow: ellipsis; }
.count { padding: 0 5px; border-radius: 8px; color: var(--vscode-foreground); }
.count.ticked { box-shadow: 0 0 0 1px var(--vscode-charts-green); animation: ticked 2s; }
@keyframes ticked { from, 50% { box-shadow: 0 0 0 4px var(--vscode-charts-green); } }
.held-up .caption { color: var(--vscode-foreground); }
.project .row { align-items: center; }
.project .supplied { color: var(--vscode-descriptionForeground); font-size: 12px; margin: 4px 0; }
.trial { --tone: var(--vscode-charts-blue); margin: 6px 0; padding: 6px 10px; border-left: 3px solid var(--tone); background: color-mix(in srgb, var(--tone) 12%, transparent); overflow-wrap: anywhere; }
.trial .cause { margin-top: 6px; padding-top: 6px; border-top: 1px solid color-mix(in srgb, var(--tone) 40%, transparent); }
.trial.passed { --tone: var(--vscode-charts-green); }
.trial.failed { --tone: var(--vscode-charts-red); }
.checks { list-style: none; padding: 0; margin: 0; }
.checks li { position: relative; display: flex; gap: 9px; padding-block: 1px; }
.checks .passed + .waiting { border-top: 1px solid var(--line); }
.checks li:last-child { padding-bottom: 3px; }
.checks li > div { flex: 1; min-width: 0; }
.checks .tick { flex: none; width: 15px; height: 15px; margin-top: 2px; border: 1.5px solid var(--vscode-descriptionForeground); border-radius: 50%; font-size: 11px; font-weight: 700; line-height: 13px; text-align: center; }
.checks .passed .tick { border-color: var(--vscode-charts-green); color: var(--vscode-editor-background); background: var(--vscode-charts-green); }
.checks .missing { display: block; color: var(--vscode-descriptionForeground); font-size: 13px; }
.answer { display: flex; align-items: center; gap: 8px; margin: 2px 0; }
.answer span { flex: none; font-size: 13px; }
.hint { margin: 0 0 12px; padding: 8px 12px; border-left: 3px solid var(--vscode-focusBorder); background: var(--vscode-textBlockQuote-background); font-size: 13px; }
.hint :is(p, pre):last-child { margin: 0; }
:is(.hint, .exercise) .code-line { width: 100%; white-space: pre-wrap; }
.warnings :is(.advice, .damage, .notice) { --gap: 0px; border-top: 1px solid var(--line); padding: 3px var(--side) 3px calc(var(--side) - 3px); font-size: 13px; line-height: 1.4; }
.warnings .hint:not(.advice), .warnings .notice { background: linear-gradient(var(--vscode-textBlockQuote-background) 0 0), var(--vscode-editor-background); }
.warnings .notice p { margin-bottom: 2px; }
.retry-tip { font-size: 12px; }
.ask-for-help { display: flex; flex-wrap: wrap; gap: 4px 10px; align-items: center; }
.ask-for-help span { flex: 1 1 160px; font-size: 12px; }
.advice { border-color: var(--status); background: var(--tint); }
.damage { display: flex; align-items: flex-start; }
.damage > p { flex: 1; margin: 0 8px 0 0; overflow-wrap: anywhere; }
.damage > :not(p) { flex: none; }
.advice > .status-icon { float: left; margin-top: 2px; }
.today { margin: 14px 0; padding: 10px 14px 0; border: 1px solid var(--line); border-radius: 3px; background: var(--vscode-editorWidget-background); font-size: 13px; }
.side-notes { margin: 10px 0; font-size: 13px; }
:is(.side-notes, .examples) h2 { margin: 0; color: var(--vscode-descriptionForeground); font-size: 12px; }
:is(.side-notes, .examples) summary { width: fit-content; padding: 2px 0; color: var(--vscode-textLink-foreground); line-height: 20px; cursor: pointer; }
.side-notes details > :not(summary) { margin-left: 14px; }
.examples { margin: 0 0 var(--gap); }
.examples pre { margin-top: 2px; }
.side-notes .text-table { width: calc(100% - 14px); }
.ways { display: grid; grid-template-columns: repeat(auto-fit, minmax(215px, 1fr)); gap: 4px 20px; font-size: 13px; }
.ways ol { padding-left: 22px; }
.lesson-summary :is(.title, .row) .link { margin-left: 6px; font-size: 13px; line-height: 26px; }
.lesson-summary h2 { margin: 0 0 2px; }
.lesson-summary ul { padding: 4px 10px; border-radius: 3px; background: var(--vscode-textCodeBlock-background); list-style: none; }
.lesson-summary li { padding: 3px 0; line-height: 1.4; }
.lesson-summary li code { background: none; font-size: 12px; }
.lesson-summary li .muted { font-size: 12px; }
.lesson-summary .row { align-items: center; margin-bottom: 4px; }
.lesson-summary .row h2 { flex: 1; }
.lesson-summary pre { margin-top: 0; }
.lesson-summary pre code { padding: 6px 10px; font-size: 12px; line-height: 1.35; }
.note { min-height: 1px; }
.note textarea { margin-bottom: var(--gap); }
.replay { flex: none; padding: 8px var(--side) 0; }
.replay progress { width: 100%; accent-color: var(--vscode-progressBar-background); }
.replay-error { white-space: pre-wrap; overflow-wrap: anywhere; }
.transcript { margin: 0; padding: 0; list-style: none; font: 12px/1.45 var(--vscode-editor-font-family, monospace); }
.transcript li { margin: 0 0 8px; padding: 6px 10px; border: 1px solid var(--line); border-radius: 3px; background: var(--vscode-textCodeBlock-background); }
.transcript b { white-space: pre-wrap; overflow-wrap: anywhere; }
.transcript li pre { margin: 4px 0 0; padding: 0; overflow: auto; border: 0; background: none; font: inherit; white-space: pre; }
.transcript [data-change="+"] { background: var(--vscode-diffEditor-insertedLineBackground); }
.transcript [data-change="-"] { background: var(--vscode-diffEditor-removedLineBackground); }
.replayed .link { display: block; }
.replayed .transcript { margin-top: 8px; }
.notes, .quiet-action { padding: 0 4px; color: var(--vscode-descriptionForeground); font-size: 12px; line-height: 24px; }
:is(.notes, .quiet-action):hover { color: var(--vscode-foreground); text-decoration: underline; }
.task { margin: 0 0 var(--gap); padding: 5px 10px; border-left: 3px solid var(--vscode-focusBorder); background: color-mix(in srgb, var(--vscode-focusBorder) var(--tint-share, 11%), var(--vscode-editor-background)); }
.work { --gap: 6px; }
:is(.work, fieldset, .sentence):focus { outline: none; }
.question-ahead { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; column-gap: 12px; }
.question-ahead .link { min-height: 24px; }
main :is(ul, ol), .reading :is(ul, ol) { padding-left: 22px; }
.reading { --gap: 12px; }
.reading li + li { margin-top: 4px; }
.readings { width: 100%; height: 100%; max-width: none; max-height: none; margin: 0; padding: 0; border: 0; color: inherit; background: var(--vscode-editor-background); }
.readings[open] { display: flex; flex-direction: column; }
.readings > div { position: relative; flex: 1; overflow: auto; padding: 0 var(--side); }
.readings h2 { margin-bottom: 8px; padding-top: 14px; font-size: 19px; outline: none; }
.result { border-top: 1px solid var(--line); margin-top: 12px; padding-top: 10px; }
.vscode-high-contrast .bar button:not(.done, [aria-current])::after { height: 1px; }
.outcome { flex: none; display: flex; align-items: center; gap: 6px; padding: 4px var(--side); border-top: 2px solid var(--status); background: var(--tint); }
.outcome .status-icon { font-size: 26px; }
.outcome div { flex: 1; }
.outcome h2 { margin: 0; font-size: 17px; line-height: 1.3; }
.outcome p { margin: 0; font-size: 13px; }
.outcome ol { display: flex; flex-wrap: wrap; gap: 3px; max-width: 35%; margin: 0; padding: 0; list-style: none; }
.outcome li { width: 10px; height: 10px; border: 1px solid var(--vscode-descriptionForeground); border-radius: 50%; }
.outcome .done { border: 5px solid var(--status); }
.outcome.chapter { padding-block: 8px; }
.outcome.chapter h2 { font-size: 21px; }
.branch { padding-block: 3px; }
.off-core { width: 100%; text-align: center; }
footer { flex: none; border-top: 1px solid var(--line); padding: 4px var(--side); }
footer .row { margin: 0; align-items: center; column-gap: 5px; }
footer .button { padding-inline: 11px; }
footer .space { flex: 1; }
footer .primary { margin-left: auto; }
.slots { display: grid; grid-template: "back . skip hint next" minmax(30px, auto) / minmax(0, 4em) 1fr minmax(0, 5.2em) minmax(0, 5.6em) minmax(0, 10.4em); gap: 5px; font-size: 13px; }
.slots.for-exercise { grid-template: ". lead hint next" minmax(30px, auto) / 1fr minmax(0, 10.4em) minmax(0, 5.6em) minmax(0, 7.4em); }
.slots.to-course { grid-template-columns: 1fr minmax(0, 10.4em) minmax(0, 5.6em) minmax(0, 10.8em); }
.slots.for-exam { grid-template: "back . lead next" minmax(30px, auto) / minmax(0, 8.2em) 1fr minmax(0, 10.4em) minmax(0, 7em); }
.slots .button { grid-area: next; margin: 0; padding-inline: 3px; text-align: center; }
.slots :is([data-focus=back], [data-focus=end]) { grid-area: back; }
.slots [data-focus=skip] { grid-area: skip; }
.slots :is([data-focus=hint], [data-focus=show]) { grid-area: hint; }
:is(.for-exercise, .for-exam) [data-focus=lead] { grid-area: lead; }
.slots .offered { box-shadow: 0 0 0 2px var(--vscode-focusBorder); font-weight: 600; }
.slots.at-end .primary { grid-column: 2 / -1; padding-inline: 8px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.slots.with-exercise { grid-template: "back practise next" minmax(30px, auto) / minmax(0, 4em) auto minmax(0, 1fr); }
.slots.with-exercise .primary { grid-area: next; }
.slots [data-focus=practise] { grid-area: practise; padding-inline: 8px; }
.gaps [data-pin] { padding-block: 2px; border-top: 1px solid var(--line); font-size: 12px; }
.gaps span { margin-right: 6px; color: var(--vscode-descriptionForeground); }
.gaps :is(ul, li) { display: inline; margin: 0; padding: 0; }
.number { display: inline-grid; place-items: center; width: 18px; height: 18px; margin: 0 1px; border-radius: 50%; color: var(--vscode-editor-background); background: var(--vscode-foreground); font-size: 11px; font-weight: 700; line-height: 1; vertical-align: 1px; }
header .code { color: var(--vscode-foreground); font-family: var(--vscode-editor-font-family); user-select: all; }
.facts .clock { color: var(--vscode-foreground); font-weight: 600; }
.missed-lessons { display: flex; flex-wrap: wrap; gap: 0 8px; }
.missed-lessons .link { font-size: inherit; text-align: left; }
.own-lab, .missed-lessons { margin: 2px 0 4px; padding-left: 6px; border-left: 3px solid var(--vscode-focusBorder); font-size: 12px; }
.exam-tasks { display: flex; gap: 1px; margin: 0 0 2px; padding: 0; list-style: none; }
.exam-tasks li { flex: 0 1 40px; min-width: 0; }
.exam-tasks .solved { position: absolute; top: -6px; right: -1px; background: var(--vscode-editor-background); font-size: 11px; line-height: 1; }
.exam-tasks button:has(.solved) { border-color: var(--vscode-charts-green); }
.exam-tasks button { position: relative; display: block; width: 100%; white-space: nowrap; height: 24px; border: 1px solid var(--line); border-radius: 3px; font-size: clamp(10px, 2.5vw, 12px); text-align: center; }
.exam-tasks button:hover { background: var(--vscode-list-hoverBackground); }
.exam-tasks [aria-current] { border: 2px solid var(--vscode-focusBorder); font-weight: 700; }
.exercise pre code { font-size: 12px; white-space: pre-wrap; }
.exercise .ways:has(pre) { grid-template-columns: 100%; }
.ways section { min-width: 0; }
/* A wide page has its pictures beside the text. */
@media (min-width: 1000px) and (min-height: 480px) {
  body:has(.beside) { --side: max(32px, (100vw - 1500px) / 2); --text-width: min(540px, 47vw); --rest: calc(100vw - 2 * var(--side) - var(--text-width)); }
  body:has(.beside) :is(footer, [data-pin], .page-end, .readings > div) { padding-right: calc(var(--side) + var(--rest)); }
  main > div:has(.beside) { position: relative; display: flow-root; width: var(--text-width); }
  .reading { --gap: 10px; }
  .passage { position: relative; min-height: calc(var(--page-height) - 80px); }
  .beside { position: absolute; inset: 0 auto 0 calc(100% + 40px); width: calc(var(--rest) - 40px); }
  .beside > div { position: sticky; top: 0; display: grid; align-content: safe center; height: min(100%, var(--page-height) - 8px); overflow: auto; }
  .beside figure { margin: 0; padding: 4px; border: 0; }
  .beside figure svg { max-width: none; max-height: calc(var(--page-height) - 200px); }
  .beside figcaption { margin-top: 12px; font-size: 15px; }
  .beside .frame-buttons { margin-bottom: 12px; }
}
@media (forced-colors: active) { .passed .tick { forced-color-adjust: none; } }
`;
