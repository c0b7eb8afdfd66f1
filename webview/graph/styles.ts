import { secondaryBorder } from '../shared/button-border.ts';
import { warningColour } from '../shared/warning-colour.ts';

/**
 * The graph panel's style sheet. All colours are VS Code's. An app's colour is only a help: its row and name say the
 * same. Each state of a pod has a shape of its own, so that colour is never needed. A ready pod's sign is green in every
 * app and at every level.
 */
export const graphStyles = `
:root { --line: var(--vscode-contrastBorder, var(--vscode-widget-border, var(--vscode-editorWidget-border, #8884))); --muted: var(--vscode-descriptionForeground); --page: var(--vscode-editor-background); --red: var(--vscode-charts-red); --yellow: ${warningColour}; --healthy: var(--vscode-charts-green); --app: var(--vscode-charts-blue); }
* { box-sizing: border-box; }
html, body { height: 100%; margin: 0; padding: 0; }
body { display: flex; flex-direction: column; overflow: hidden; color: var(--vscode-foreground); background: var(--page); font: 13px/1.5 var(--vscode-font-family); word-break: keep-all; overflow-wrap: anywhere; }
.calls { z-index: 0; }
[hidden] { display: none !important; }
button { font: inherit; color: inherit; background: none; border: 0; padding: 0; cursor: pointer; text-align: left; }
button[disabled] { opacity: .45; cursor: default; }
:focus-visible { outline: 1px solid var(--vscode-focusBorder); outline-offset: 1px; }
.action { flex: none; max-width: 100%; min-height: 26px; padding: 3px 11px; border: 1px solid var(--vscode-contrastBorder, var(--vscode-button-border, transparent)); border-radius: 2px; line-height: 18px; text-align: center; color: var(--vscode-button-foreground); background: var(--vscode-button-background); }
.action:hover:not([disabled]) { background: var(--vscode-button-hoverBackground); }
.action.secondary { border-color: ${secondaryBorder}; color: var(--vscode-button-secondaryForeground); background: var(--vscode-button-secondaryBackground); }
.action.secondary:hover:not([disabled]) { background: var(--vscode-button-secondaryHoverBackground); }
.link { color: var(--vscode-textLink-foreground); white-space: nowrap; }
.link:hover { text-decoration: underline; }
.k, .gen, .state { color: var(--muted); font-size: 11px; }
.k.why { flex: none; color: var(--vscode-textLink-foreground); }
.k.warn, .state.tainted { color: var(--yellow); }
.k.bad, .state.bad, .count.bad, .label.bad { color: var(--red); }
.sr-only { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap; }

.tools { display: flex; flex-wrap: wrap; align-items: center; gap: 4px; min-height: 36px; padding: 0 12px; flex: none; border-bottom: 1px solid var(--line); white-space: nowrap; }
.tab { height: 24px; padding: 0 9px; border-radius: 3px; color: var(--muted); }
.tab[aria-pressed=true] { color: inherit; background: var(--vscode-toolbar-activeBackground, var(--vscode-list-inactiveSelectionBackground)); outline: 1px solid var(--vscode-contrastBorder, transparent); }
.tabs .tab[aria-pressed=true] { border-radius: 3px 3px 0 0; box-shadow: inset 0 -2px var(--vscode-focusBorder); }
.tools .summary { margin-left: 4px; padding-left: 10px; border-left: 1px solid var(--line); font-size: 12px; color: var(--muted); overflow: hidden; text-overflow: ellipsis; }
/* Requests, etcd and packets can be followed only in the lab. */
.other-cluster [data-view=request], .other-cluster [data-view=etcd], .other-cluster .follow-packet { display: none; }
.view { display: flex; flex-direction: column; flex: 1; min-height: 0; }
body:not([data-shows=apps]) :is(.tools > :not(.tabs, .summary, .problems, .space, .show-all, .time-toggle), .applications, .close-up) { display: none; }
body:not([data-shows=objects]) .show-all.no-apps, :is([data-shows=request], [data-shows=etcd]) .show-all { display: none; }
.narrow .tools { gap: 2px; padding: 0 8px; }
.narrow .tools .tab { padding: 0 6px; }
.narrow .tools:has(.problems:not([hidden])) .summary, .narrow[data-shows=apps] .tools:has(.slow:not([hidden])) .summary { display: none; }
.tools .problems { color: var(--red); font-weight: 600; padding: 2px 6px; border-radius: 3px; }
/* When the toolbar is full, the count of pods is the last to be cut. */
.tools .summary { flex: 100000000 1 0; max-width: max-content; }
.tools .follow-packet { flex: 10000 1 56px; max-width: max-content; overflow: hidden; text-overflow: ellipsis; }
.follow-packet .short { display: none; }
@media (max-width: 920px) {
  .tools { gap: 2px; padding: 0 8px; }
  .tools .tab { padding: 0 5px; }
  .tools:has(:is(.slow, .problems, .show-all):not([hidden])) .follow-packet { .long { display: none; } .short { display: inline; } }
}
/* Beside a manifest the tabs have a line of their own, so buttons that come and go move nothing. */
@media (max-width: 620px) {
  .view .tools { min-height: 57px; padding-block: 3px; align-content: start; }
  .tools .tabs { display: flex; flex: 100%; flex-wrap: wrap; }
  .tools .summary { margin: 0; padding-left: 6px; border: 0; }
}
.tools .space { flex: 1; }
.view-menu::after { content: ' ▾' / ''; }
.tools .tab:hover:not([aria-pressed=true]), .tools .problems:hover, .break:hover { background: var(--vscode-toolbar-hoverBackground, var(--vscode-list-hoverBackground)); }
body:not(.uses-docker, .teaches-docker, [data-shows=docker]) [data-view=docker], .other-cluster [data-view=docker] { display: none; }
.notice.outage:not(.expected) { box-shadow: inset 3px 0 var(--red); }
.notice.outage button { flex: none; }
.notice.context > span { flex: auto; }
.notice.context { flex-wrap: wrap; row-gap: 4px; box-shadow: inset 3px 0 var(--yellow); overflow-wrap: anywhere; }
.notice { display: flex; align-items: center; gap: 12px; flex: none; min-height: 36px; padding: 4px 12px; border-bottom: 1px solid var(--line); }
.trust, .faults { border-bottom-color: var(--yellow); justify-content: space-between; }
@media (max-height: 299px) { .notice { min-height: 28px; padding-block: 0; } }
.notice.close-up { min-height: 28px; font-size: 12px; color: var(--muted); }
.open-close-up { position: absolute; right: 0; display: grid; place-items: center; border-radius: 3px; fill: none; stroke: var(--vscode-textLink-foreground); stroke-width: 1.3; }
.open-close-up:hover { background: var(--vscode-toolbar-hoverBackground, var(--vscode-list-hoverBackground)); }
.past, .fast { min-height: 30px; gap: 10px; font-size: 12px; border-bottom-color: var(--yellow); }

.grid { position: relative; flex: 1; min-height: 0; overflow: hidden auto; scrollbar-gutter: auto; }
.heads { position: sticky; top: 0; z-index: 4; height: 50px; background: var(--page); border-bottom: 1px solid var(--line); }
.head { position: absolute; top: 0; height: 49px; padding: 7px 7px 0 12px; white-space: nowrap; overflow: hidden; }
.head:has(.load) { cursor: pointer; }
.head.tight { padding: 7px 2px 0 7px; }
.head:focus-visible, .spot:focus-visible { outline: 2px solid var(--vscode-focusBorder); outline-offset: -2px; border-radius: 3px; }
.head .title { display: flex; align-items: center; font-weight: 600; font-size: 12px; line-height: 18px; }
.head .title span { overflow: hidden; text-overflow: ellipsis; }
.head .state { margin-right: -7px; line-height: 16px; overflow: hidden; text-overflow: ellipsis; }
.load { height: 3px; margin-top: 3px; border-radius: 1px; background: var(--line); }
.load i { display: block; height: 3px; border-radius: 1px; background: var(--muted); }
.load.hot i { background: var(--red); }
.vscode-high-contrast .load, .vscode-high-contrast-light .load { background: none; }
.vscode-high-contrast .load:not(.hot) i, .vscode-high-contrast-light .load:not(.hot) i { background: var(--vscode-foreground); }
.break { flex: none; margin-left: auto; min-width: 24px; height: 20px; padding: 0 5px; border-radius: 3px; text-align: center; font-weight: 400; font-size: 11px; color: var(--muted); }
.break svg { vertical-align: -2px; }
.break:hover { color: inherit; }
.skip { font-size: 11px; color: var(--vscode-textLink-foreground); }
.heads .corner { position: absolute; left: 24px; top: 17px; font-size: 11px; line-height: 16px; color: var(--muted); }
.heads > svg { position: absolute; left: 0; top: 0; width: 100%; height: 49px; pointer-events: none; overflow: visible; }
.heads .bars .fine { fill: var(--muted); opacity: .45; }
.heads .bars .lost { stroke: var(--red); }
.heads .label { color: var(--muted); }
.heads .label.bad { color: var(--red); }
.heads .label { position: absolute; top: 3px; font-size: 11px; line-height: 16px; white-space: nowrap; pointer-events: none; }
.heads .label.total { right: 12px; top: 31px; }
.heads .label.last { text-align: right; }

.rows { position: relative; min-height: calc(100% - 51px); }
.columns { position: absolute; inset: 0; }
.column { position: absolute; top: 0; bottom: 0; border-left: 1px solid color-mix(in srgb, var(--line) 55%, transparent); }
.narrow .column:first-child { border-left: 0; }
.column.lost { background: repeating-linear-gradient(135deg, transparent 0 5px, color-mix(in srgb, var(--muted) 18%, transparent) 5px 6px); }
.row { position: absolute; left: 0; right: 0; top: 0; }
.row::before { content: ''; position: absolute; left: var(--left); right: 12px; top: 0; border-top: 1px solid color-mix(in srgb, var(--line) 70%, transparent); }
.row::after { content: ''; position: absolute; left: var(--left); top: 8px; bottom: 8px; width: 3px; border-radius: 1px; background: var(--app); }
.row:has(.text .bad)::after { background: var(--red); }
/* An app's own colour may be green, which would say that it is well. */
.row.unready::after, .row.unready > svg { --app: var(--muted); }
.row.own::after { background: var(--muted); }
.row.mark::after { top: 5px; bottom: 5px; }
.row.cell::before { border: 0; }
.row.cell::after { top: 0; bottom: 3px; }
.row:not([data-heading=''])::before { content: attr(data-heading); top: -24px; border: 0; font-size: 11px; line-height: 24px; color: var(--muted); }
.colour-0 { --app: var(--vscode-charts-blue); }
.colour-1 { --app: var(--vscode-charts-purple); }
.colour-2 { --app: var(--vscode-terminal-ansiCyan); }
.colour-3 { --app: color-mix(in srgb, var(--vscode-charts-blue) 35%, var(--muted)); }
.colour-4 { --app: var(--vscode-charts-green); }
.spot { position: absolute; z-index: 1; }
[role=rowheader] { z-index: 2; cursor: pointer; border-radius: 3px; }
[role=rowheader]:hover { background: color-mix(in srgb, var(--vscode-list-hoverBackground) 60%, transparent); }
.row.lit { background: var(--vscode-editor-lineHighlightBackground, color-mix(in srgb, var(--app) 14%, transparent)); box-shadow: inset 0 0 0 1px var(--vscode-focusBorder); }
.texts { position: absolute; z-index: 2; inset: 0; pointer-events: none; }
.text { position: absolute; display: flex; gap: 6px; align-items: baseline; line-height: 18px; white-space: nowrap; overflow: hidden; font-size: 12px; }
.text.gen { font-size: 11px; }
.text b { font-size: 13px; font-weight: 600; overflow: hidden; text-overflow: ellipsis; flex: 0 1 auto; }
.text b.whole { flex: none; max-width: 50%; }
.text span { overflow: hidden; text-overflow: ellipsis; }
.text .kind { flex: none; margin-right: -3px; overflow: visible; }
.text .workload, .text .reach { color: var(--vscode-foreground); font-size: 11px; }
.text .workload::before { content: ''; display: inline-block; width: 8px; height: 8px; margin-right: 4px; border-radius: 2px; background: var(--app); }
.text .own-count { flex: none; color: var(--vscode-foreground); }
.text .detail { flex-shrink: 100000; }
.text .if-room { align-self: center; margin-left: -6px; }
.text .if-room > * { flex: none; margin-left: 6px; }
.text .rate { margin-left: auto; padding-left: 6px; overflow: visible; }
/* Here labels lie across the columns, so they cover the lines between them. */
:is(.narrow .row, .row.own):not(.lit) .text > :not(.number) { background: linear-gradient(var(--page) 13px, transparent 0); }
.narrow .text .rate { margin: 0; }
.narrow .text .if-room { max-width: max-content; }
.narrow .text b:has(~ .service) { flex: none; max-width: 40%; }
.text .service { display: flex; align-items: baseline; white-space: pre; pointer-events: auto; }
.text .service > :first-child { flex-shrink: 100000; }
.text .service > :last-child { flex: none; max-width: 100%; }
.narrow .text b ~ .service { margin-left: 8px; }
.dense .text { line-height: 15px; }
.dense .text .number { width: 15px; height: 15px; line-height: 15px; }
.row.dense::after { top: 4px; bottom: 3px; }
.cell .text { line-height: 15px; }
.cell .text b { font-size: 11px; font-weight: 400; }
.folded { color: var(--muted); }
.row > svg, .calls { position: absolute; left: 0; top: 0; width: 100%; height: 100%; pointer-events: none; overflow: visible; z-index: 1; }
.rail, .dead, .cross { fill: none; stroke: var(--app); stroke-width: 1.5; }
.tip { fill: var(--app); }
.dead { stroke: var(--yellow); stroke-dasharray: 4 3; }
.cross { stroke: var(--yellow); stroke-width: 1.8; }
.listed { fill: none; stroke: var(--app); stroke-width: 1.2; stroke-dasharray: 9 3; }
.rail.failing, .unanswered .rail { stroke-dasharray: 4 3; }
.unanswered path { stroke: var(--muted); }
.text .failure { flex: none; max-width: 60%; }
.rail.failing, .cross.failing, .cut .dead, .cut .cross { stroke: var(--red); }
.nowhere { fill: var(--muted); font-size: 11px; }
.row.cell > svg { display: none; }
.row canvas { position: absolute; top: 0; }
.count { position: absolute; right: 12px; top: 0; font-size: 11px; line-height: 15px; color: var(--muted); font-variant-numeric: tabular-nums; }

.pod { position: absolute; left: 0; top: 0; z-index: 2; display: flex; align-items: center; gap: 6px; padding: 0 7px; border: 1px solid color-mix(in srgb, var(--app) 42%, var(--page)); border-radius: 3px; background: color-mix(in srgb, var(--app) 11%, var(--page)); font-size: 12px; white-space: nowrap; cursor: pointer; transition: transform .24s ease-out, opacity .2s, scale .2s, background .15s, border-color .2s; }
.pod.measured::before { content: ''; position: absolute; z-index: -1; inset: 0 auto 0 0; width: var(--fill); background: color-mix(in srgb, var(--app) 24%, transparent); }
.pod.measured small { color: inherit; }
.vscode-high-contrast .pod.measured::before, .vscode-high-contrast-light .pod.measured::before { top: auto; height: 3px; background: var(--app); }
.pod.gone { opacity: 0; scale: .8; pointer-events: none; }
.pod .name-line { display: flex; align-items: center; gap: 4px; }
.pod .name-line > .name { min-width: 0; overflow: hidden; text-overflow: ellipsis; }
.pod.card .ready-count { flex: none; margin-left: auto; }
.pod.chip { gap: 4px; padding: 0 5px; }
.pod.chip .name-line > .name { flex: none; max-width: 100%; }
.pod.chip .name-line > .status { min-width: 0; overflow: hidden; text-overflow: ellipsis; }
.pod.chip:has(.alone) > i { display: none; }
.pod.chip .if-room { justify-content: end; }
.pod small .status + .note { margin-left: 6px; }
/* A child that does not fit wraps out of sight as a whole. */
.if-room { flex: 1 1 0; display: flex; flex-wrap: wrap; min-width: 0; height: 15px; line-height: 15px; overflow: hidden; font-weight: 400; }
.if-room::before { content: ''; height: 15px; }
.if-room > * + * { margin-left: 6px; }
.pod .t { flex: 1; min-width: 0; overflow: hidden; text-overflow: ellipsis; line-height: 16px; }
.pod .name { font-feature-settings: 'calt' 0; }
.pod small { display: block; font-size: 11px; line-height: 14px; color: var(--muted); overflow: hidden; text-overflow: ellipsis; }
.pod .claim::before { content: ''; display: inline-block; box-sizing: border-box; width: 8px; height: 9px; margin-right: 4px; vertical-align: -1px; border: 1px solid; border-top-width: 3px; border-radius: 50% / 25%; }
.pod i { flex: none; width: 8px; height: 8px; border: 1.5px solid var(--app); border-radius: 50%; background: var(--app); }
.pod.card.slim { padding: 0 5px; }
.pod.card.slim i { position: absolute; left: 5px; top: 7px; }
.pod.card.slim .name { margin-left: 14px; }
.pod.ready:not(.placeholder) i { border-color: var(--healthy); background: var(--healthy); }
.pod.starting i { background: linear-gradient(90deg, var(--app) 50%, transparent 50%); }
.pod.notReady { border-color: var(--yellow); background: var(--page); }
.pod.notReady i { border-color: var(--yellow); background: none; }
.pod.waiting { border: 1px dashed var(--yellow); background: none; }
.pod.waiting i { border-color: var(--yellow); background: none; }
.pod.done i { border-radius: 1px; background: none; border-width: 0 1.5px 1.5px 0; width: 5px; height: 9px; rotate: 45deg; margin: 0 2px 2px 1px; }
.pod.done { --app: var(--muted); background: none; color: var(--muted); }
.pod.old { border-color: color-mix(in srgb, var(--app) 30%, var(--page)); background: var(--page); color: var(--muted); }
.pod.broken { border-color: var(--red); background: color-mix(in srgb, var(--red) 9%, var(--page)); }
.pod.broken i { width: 9px; height: 9px; border: 0; border-radius: 0; background: var(--red); clip-path: polygon(20% 0, 50% 30%, 80% 0, 100% 20%, 70% 50%, 100% 80%, 80% 100%, 50% 70%, 20% 100%, 0 80%, 30% 50%, 0 20%); }
.pod.faulty { border-color: var(--red); }
.pod.faulty .note { color: var(--red); }
.pod.ending, .pod.deleted, .pod.lost { border: 1px dashed var(--muted); background: none; color: var(--muted); }
.pod.ending i, .pod.deleted i, .pod.lost i { border-color: var(--muted); background: none; }
.pod.ending .name, .pod.deleted .name { text-decoration: line-through; }
.pod.lost, .pod.close.lost:not(.old) { background: repeating-linear-gradient(135deg, var(--page) 0 5px, color-mix(in srgb, var(--muted) 22%, var(--page)) 5px 7px); }
.missing { position: absolute; left: 0; top: 0; z-index: 2; overflow: hidden; border: 1px dotted var(--yellow); border-radius: 3px; font-size: 11px; text-align: center; color: var(--muted); cursor: pointer; }
.pod.mark { padding: 0; justify-content: center; border-radius: 2px; border-color: transparent; background: color-mix(in srgb, var(--app) 52%, var(--page)); }
.pod.mark.ready, .quiet { --app: var(--healthy); }
.quiet { color: color-mix(in srgb, var(--app) 52%, var(--page)); fill: currentColor; stroke: currentColor; stroke-width: 2; stroke-linejoin: round; }
.vscode-high-contrast .quiet, .vscode-high-contrast-light .quiet { stroke: var(--app); }
.pod.mark.old { background: color-mix(in srgb, var(--app) 22%, var(--page)); }
.pod.mark.starting, .pod.mark.done { border-color: var(--app); background: none; }
.pod.mark.notReady, .pod.mark.waiting { border-color: var(--yellow); background: none; }
.pod.mark.ending, .pod.mark.deleted, .pod.mark.lost { border-color: var(--muted); background: none; }
.pod.placeholder { border: 1px dashed var(--app); background: var(--page); }
.pod.placeholder i { background: none; }
.pod.mark.broken { border-color: var(--red); background: var(--red); }
.pod.mark.broken i { width: 7px; height: 7px; background: var(--page); }
.text[data-subject] b, .text [data-subject], .head[data-subject] .title { text-decoration: underline 2px var(--vscode-focusBorder); text-underline-offset: 2px; }
.container-count { position: absolute; right: 3px; top: -6px; padding: 0 3px; border: inherit; border-radius: 3px; background: var(--page); font-size: 10px; line-height: 10px; }
.pod.mark.several:not(.broken)::after { content: ''; height: calc(100% + 2px); border-left: 1px solid var(--page); }
.shield { flex: none; align-self: center; width: 9px; height: 11px; background: var(--muted); clip-path: polygon(50% 0, 100% 18%, 100% 55%, 82% 80%, 50% 100%, 18% 80%, 0 55%, 0 18%); }
.pod .shield { margin-left: auto; }
.pod.hit { background: color-mix(in srgb, var(--app) 45%, var(--page)); }
.pod:hover { border-color: var(--app); }
.pod.broken:hover { border-color: var(--red); }
.pod.open:not(.card.broken), .pod.lit, :is(.pod, .service-box)[data-subject] { outline: 2px solid var(--vscode-focusBorder); outline-offset: 1px; }
.number { position: absolute; left: -13px; top: -4px; flex: none; width: 17px; height: 17px; border-radius: 50%; background: var(--vscode-foreground); color: var(--page); font-size: 11px; font-weight: 700; line-height: 17px; text-align: center; }
.pod.mark .number { left: 7px; }
.text .number { position: static; align-self: center; }
.dot { position: absolute; left: 0; top: 0; z-index: 3; width: 8px; height: 8px; border-radius: 50%; background: var(--vscode-foreground); border: 1.5px solid var(--page); offset-rotate: 0deg; pointer-events: none; }

.box-row { position: absolute; left: 0; top: 0; z-index: 3; }
.box { position: relative; display: flex; flex-wrap: wrap; gap: 6px 20px; align-items: center; padding: 7px 12px 8px 13px; border: 1px solid var(--line); border-left: 3px solid var(--app); border-radius: 0 3px 3px 0; background: var(--vscode-editorWidget-background); }
/* The buttons stand beside the text only if neither has to wrap. */
.box .words { display: flex; flex: auto; flex-wrap: wrap; gap: 0 20px; min-width: 0; }
.box-row .box { padding-right: 32px; }
.close-box { position: absolute; top: 4px; right: 4px; width: 24px; height: 24px; border-radius: 3px; text-align: center; color: var(--muted); }
.close-box:hover { color: inherit; background: var(--vscode-toolbar-hoverBackground, var(--vscode-list-hoverBackground)); }
.box.error { border-left-color: var(--red); }
.box.warning { border-left-color: var(--yellow); }
.notch { position: absolute; top: -6px; width: 10px; height: 10px; rotate: 45deg; background: var(--vscode-editorWidget-background); border: solid var(--line); border-width: 1px 0 0 1px; }
.box p { width: 100%; margin: 0; line-height: 19px; }
.box b { font-weight: 600; }
.proof { display: flex; gap: 10px; align-items: baseline; margin-top: 3px; font-size: 12px; line-height: 18px; color: var(--muted); }
.proof span { flex: none; }
.fact { width: 100%; margin-top: 3px; font-size: 12px; line-height: 18px; overflow-wrap: anywhere; }
.event-list { display: contents; }
.events { display: grid; grid-template-columns: auto 1fr; gap: 1px 10px; width: 100%; margin: 0; padding: 5px 0 0; border-top: 1px solid var(--line); font-size: 12px; line-height: 17px; }
.events li { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; }
.events .age { min-width: 3.4em; text-align: right; font-variant-numeric: tabular-nums; color: var(--muted); }
.events .age + span { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden; overflow-wrap: anywhere; }
.events i { font-style: normal; color: var(--muted); }
.events .warning { color: color-mix(in srgb, var(--yellow) 50%, var(--vscode-foreground)); }
code { padding: 0; background: none; font-family: var(--vscode-editor-font-family, monospace); font-size: 12px; color: var(--vscode-foreground); overflow-wrap: anywhere; white-space: pre-wrap; }
mark { color: color-mix(in srgb, var(--red) 80%, var(--vscode-foreground)); background: none; font-weight: 700; text-decoration: underline; text-underline-offset: 3px; }
.actions { display: flex; flex-wrap: wrap; gap: 6px; align-items: center; }
.actions .link { margin-left: 6px; font-size: 12px; }
.actions .link:first-child { margin-left: 0; }
.actions [aria-busy] { opacity: .75; cursor: progress; }
.running { display: inline-block; width: 9px; height: 9px; margin-right: 7px; border: 1.5px solid currentColor; border-right-color: transparent; border-radius: 50%; translate: 0 1px; animation: turn 1s linear infinite; }
@keyframes turn { to { rotate: 1turn; } }
.narrow .proof { display: block; }
.narrow .proof span { display: block; }

.menu { position: fixed; z-index: 9; min-width: 232px; max-height: 80vh; overflow: auto; padding: 4px; border: 1px solid var(--line); border-radius: 5px; background: var(--vscode-menu-background, var(--vscode-editorWidget-background)); color: var(--vscode-menu-foreground, inherit); box-shadow: 0 2px 8px var(--vscode-widget-shadow, transparent); }
.menu button { display: flex; gap: 8px; width: 100%; padding: 3px 10px; border-radius: 3px; line-height: 20px; }
.menu button:focus, .menu button:hover { outline: 1px solid var(--vscode-contrastActiveBorder, transparent); background: var(--vscode-menu-selectionBackground, var(--vscode-list-activeSelectionBackground)); color: var(--vscode-menu-selectionForeground, var(--vscode-list-activeSelectionForeground)); }
.menu small { display: block; max-width: 320px; font-size: 11px; line-height: 15px; }
.menu small:empty { display: none; }
.menu .tick { width: 12px; }
.menu hr { margin: 4px 0; border: 0; border-top: 1px solid var(--line); }

.list { container-type: inline-size; flex: 1; min-height: 0; overflow: auto; padding: 8px 12px; }
.list input { width: 100%; height: 26px; margin-bottom: 8px; padding: 0 8px; border: 1px solid var(--vscode-contrastBorder, var(--vscode-input-border, var(--line))); border-radius: 2px; font: inherit; color: var(--vscode-input-foreground, inherit); background: var(--vscode-input-background, var(--page)); }
.list input::placeholder { color: var(--vscode-input-placeholderForeground, var(--muted)); }
/* The columns don't depend on their content, so the browser lays out only the rows in sight. */
.list :is(table, thead, tbody) { display: block; min-width: 440px; font-size: 12px; }
.list thead { position: sticky; top: -8px; z-index: 1; background: var(--page); }
.list tr { display: flex; gap: 0 12px; align-items: center; min-height: 24px; padding: 2px; border-bottom: 1px solid color-mix(in srgb, var(--line) 55%, transparent); content-visibility: auto; contain-intrinsic-height: auto 24px; }
.narrow .list { padding-inline: 8px; }
.list tr > * { flex: 6 0 17em; min-width: 0; padding: 0; text-align: left; font-weight: inherit; color: var(--muted); overflow-wrap: anywhere; }
.list tr > :nth-child(2) { flex: 2 0 7em; }
.list tr > :nth-child(3) { flex: 6 0 6em; }
.list tr > :last-child { flex: 1 0 4em; }
.list tr > .figure { flex: none; width: 3.7em; text-align: right; font-variant-numeric: tabular-nums; }
.list tr > .figure:nth-child(4) { width: 8.6em; }
.list tr > .figure:nth-child(7) { width: 4.3em; }
/* Beside an editor, the name and the namespace have a line of their own. */
@container (width < 820px) {
  .list tr { flex-wrap: wrap; gap: 0 10px; contain-intrinsic-height: auto 40px; }
  .list tr > :first-child { flex: 0 0 calc(70% - 11px); }
  .list tr > :nth-child(2) { flex: 1 0 30%; text-align: right; }
  .list tr > :last-child { text-align: right; }
}
.list p:empty { margin: 0; }
.list button { min-height: 24px; font-weight: 600; color: var(--vscode-foreground); }
.list p { margin: 4px 0; font-size: 12px; color: var(--muted); }
.lines tr { cursor: pointer; }
.lines tr:hover { background: var(--vscode-list-hoverBackground); }
.list .bad { color: var(--red); }

.empty { position: absolute; left: 12px; right: 12px; top: 60px; display: flex; flex-wrap: wrap; gap: 8px; align-items: center; min-height: 56px; padding: 8px 12px; border-left: 3px dotted var(--muted); border-bottom: 1px solid var(--line); background: var(--page); color: var(--muted); }
.empty > div { display: contents; }
.empty p { margin: 0 8px 0 0; font-size: 12px; }

.vscode-high-contrast .pod:not(.mark), .vscode-high-contrast-light .pod:not(.mark) { background: var(--page); border-color: var(--app); }
.vscode-high-contrast .pod.broken:not(.mark), .vscode-high-contrast-light .pod.broken:not(.mark) { border: 2px solid var(--red); }
.vscode-high-contrast .pod.notReady:not(.mark), .vscode-high-contrast .pod.waiting:not(.mark), .vscode-high-contrast-light .pod.notReady:not(.mark), .vscode-high-contrast-light .pod.waiting:not(.mark) { border-color: var(--yellow); }
.vscode-high-contrast .pod.mark:not(.broken), .vscode-high-contrast-light .pod.mark:not(.broken) { border-color: var(--app); }
@media (prefers-reduced-motion: reduce) { * { transition: none !important; animation: none !important; } }
.vscode-reduce-motion * { transition: none !important; animation: none !important; }
`;
