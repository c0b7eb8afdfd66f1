import { pageStyles } from '../shared/page-styles.ts';
import { warningColour } from '../shared/warning-colour.ts';

/** What uPlot needs of its own style sheet. */
const chartStyles = `
.uplot { position: absolute; }
.u-wrap { position: relative; user-select: none; }
.u-over, .u-under, .u-axis, .u-select { position: absolute; }
.uplot canvas { display: block; position: relative; width: 100%; height: 100%; }
.u-cursor-x, .u-cursor-pt { position: absolute; left: 0; top: 0; pointer-events: none; }
.u-cursor-x { height: 100%; border-right: 1px dashed var(--vscode-descriptionForeground); }
.u-cursor-pt { border-radius: 50%; }
.u-off { display: none; }
`;

/** A row of Grafana's grid is 30 px high, with gaps of 8 px. Below 640 px, panels stand one below the other. */
export const dashboardStyles = `${pageStyles}${chartStyles}
body { --track: color-mix(in srgb, var(--vscode-foreground) 16%, transparent); font-size: 13px; }
.vscode-high-contrast { --track: color-mix(in srgb, var(--vscode-foreground) 35%, transparent); }
[hidden], p:empty:not([role]) { display: none !important; }
code, pre, textarea { font-family: var(--vscode-editor-font-family); font-size: 12px; color: inherit; background: none; padding: 0; }
pre { margin: 0; white-space: pre-wrap; }
.note { margin: 0 0 6px; color: var(--vscode-descriptionForeground); font-size: 12px; }
.error { margin: 0 0 6px; color: var(--vscode-errorForeground, var(--vscode-charts-red)); font-size: 12px; }
.error:empty { margin: 0; }
.cluster-state { display: flex; gap: 12px; align-items: center; padding: 12px; }
.action { padding: 3px 14px; color: var(--vscode-button-foreground); background: var(--vscode-button-background); border: 1px solid var(--vscode-contrastBorder, transparent); }
.offer { max-width: 560px; margin: 12vh auto 0; padding: 0 24px; font-size: 14px; }
.offer .button { min-height: 40px; margin: 0 8px 12px 0; padding: 0 20px; }

.page { display: flex; flex-direction: column; min-height: 0; }
main { padding: 10px 12px; overflow-y: auto; }
main > .note { margin: 8px 0 0; }
.tools, .times, .variables, .variable { display: flex; flex-wrap: wrap; gap: 4px 8px; align-items: center; }
.tools { padding: 5px 12px; border-bottom: 1px solid var(--line); }
.tools .link { padding: 2px 4px; }
.times { margin-left: auto; }
[role=tablist] { display: flex; margin-right: 8px; }
[role=tab] { padding: 2px 10px; white-space: nowrap; color: var(--vscode-descriptionForeground); border-bottom: 2px solid transparent; }
[role=tab][aria-selected=true] { color: var(--vscode-foreground); border-color: var(--vscode-focusBorder); }
.badge:not(:empty) { margin-left: 6px; color: ${warningColour}; font-size: 12px; font-weight: 600; }
.badge.firing { color: var(--vscode-charts-red); }
select, .variable summary, .variable input[type=text] { height: 26px; max-width: 240px; padding: 0 6px; font: inherit; line-height: 24px; color: var(--vscode-dropdown-foreground, inherit); background: var(--vscode-dropdown-background, var(--vscode-editor-background)); border: 1px solid var(--vscode-dropdown-border, var(--line)); border-radius: 2px; }
.variables:not(:empty) { gap: 4px 16px; margin-bottom: 10px; }
.variable > span:first-child { color: var(--vscode-descriptionForeground); }
.variable input[type=text] { width: 140px; }
.variable details { position: relative; }
.variable summary { min-width: 72px; overflow: hidden; white-space: nowrap; text-overflow: ellipsis; cursor: pointer; }
.variable details > div { position: absolute; z-index: 2; width: max-content; max-width: 60vw; max-height: 300px; padding: 4px; overflow-y: auto; background: var(--vscode-editorWidget-background); border: 1px solid var(--line); }
.variable label { display: flex; gap: 6px; align-items: center; min-height: 24px; padding-right: 8px; }

.section > summary { margin: 10px 0 6px; cursor: pointer; }
.section h2 { display: inline; font-size: 13px; }
.grid { display: grid; grid-template-columns: repeat(24, minmax(0, 1fr)); grid-auto-rows: 30px; gap: 8px; }
.panel { grid-area: var(--y) / var(--x) / span var(--h) / span var(--w); display: flex; flex-direction: column; min-width: 0; padding: 4px 10px 6px; overflow: auto; border: 1px solid var(--line); border-radius: 3px; }
.unknown-panel { border-style: dashed; }
.panel header { display: flex; align-items: center; min-height: 24px; flex: none; }
.panel h3 { flex: 1; margin: 0; overflow: hidden; font-size: 12px; font-weight: 600; white-space: nowrap; text-overflow: ellipsis; }
.panel header button { width: 24px; height: 24px; margin-right: -6px; text-align: center; color: var(--vscode-descriptionForeground); }
.about { margin-bottom: 6px; padding-left: 8px; font-size: 12px; border-left: 2px solid var(--vscode-focusBorder); }
.about p { margin-bottom: 4px; }
.notes:has(.empty) { margin: auto; text-align: center; }
.empty { margin: 0; color: var(--vscode-descriptionForeground); }
.text > :last-child { margin-bottom: 0; }

.series { display: flex; flex: 1; flex-direction: column; min-height: 90px; }
.plot { position: relative; flex: 1; min-height: 60px; overflow: hidden; }
.legend { display: flex; flex: none; flex-wrap: wrap; column-gap: 12px; max-height: 72px; overflow-y: auto; font-size: 11px; line-height: 24px; font-variant-numeric: tabular-nums; }
.legend button { display: flex; gap: 5px; align-items: center; max-width: 100%; white-space: nowrap; outline-offset: -1px; }
.series .more { flex: none; margin: 0; font-size: 11px; }
.legend svg { flex: none; }
.legend button span { overflow: hidden; text-overflow: ellipsis; }
.legend .off, .legend .time { color: var(--vscode-descriptionForeground); }
.legend .off span { text-decoration: line-through; }

.numbers { display: flex; flex: 1; flex-wrap: wrap; gap: 2px 16px; place-content: safe center; min-height: 0; }
.number { display: flex; flex-direction: column; align-items: center; max-width: 100%; }
.number .name { max-width: 100%; overflow: hidden; font-size: 11px; white-space: nowrap; text-overflow: ellipsis; color: var(--vscode-descriptionForeground); }
.value { white-space: nowrap; font-variant-numeric: tabular-nums; }
.value small { font-size: max(11px, .6em); }
.number .value { font-size: 26px; font-weight: 600; line-height: 1.2; }
.several .value, .gauge .value { font-size: 18px; }
.gauge svg { width: 124px; max-width: 100%; }
.gauge .value { margin-top: -24px; }
.bargauge { display: grid; grid-template-columns: fit-content(45%) 1fr auto; gap: 4px 10px; align-items: center; }
.bargauge .number { display: contents; }
.bargauge .value { font-size: 13px; text-align: right; }
.bar { height: 12px; background: var(--track); }
.bar i { display: block; height: 100%; }

.table { min-height: 0; overflow: auto; }
table { width: 100%; border-collapse: collapse; font-size: 12px; }
th { position: sticky; top: 0; text-align: left; font-weight: 400; color: var(--vscode-descriptionForeground); background: var(--vscode-editor-background); }
th, td { height: 24px; padding: 0 6px; white-space: nowrap; border-bottom: 1px solid var(--line); }
td:first-child:nth-last-child(2) { white-space: normal; }
th button { min-height: 24px; outline-offset: -1px; }
th.value, td.value { text-align: right; }
[aria-sort=ascending] button::after { content: ' ↑'; }
[aria-sort=descending] button::after { content: ' ↓'; }

.query { display: flex; flex-wrap: wrap; gap: 8px; align-items: start; margin-bottom: 10px; }
.query textarea { flex: 1 1 260px; min-width: 0; min-height: 48px; max-height: 40vh; padding: 4px 8px; font-size: 13px; field-sizing: content; resize: vertical; }
.advice p { margin: 0 0 8px; }
.query .button { flex: none; }
.result .panel { max-height: 420px; margin-bottom: 8px; }
.result .series { flex: none; height: 250px; }
.result .timeseries-panel:has(.error, .empty) { display: none; }
.rule { margin-bottom: 8px; padding: 8px 12px; border: 1px solid var(--line); border-left: 3px solid var(--state, var(--line)); border-radius: 3px; }
.rule.pending { --state: ${warningColour}; }
.rule.firing { --state: var(--vscode-charts-red); }
.rule .state { margin-bottom: 6px; color: var(--state, inherit); }
.rule pre { color: var(--vscode-descriptionForeground); }
.alert { display: flex; flex-wrap: wrap; gap: 0 12px; align-items: baseline; margin: 6px 0 0; padding-top: 6px; border-top: 1px solid var(--line); }
.alert > :empty { display: none; }

@media (max-width: 639px) {
  .grid { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  .panel { grid-area: auto / auto / span var(--h) / span 2; }
  .panel.small { grid-column: span 1; }
  .grid:has(.text-panel) { grid-auto-rows: minmax(30px, auto); }
  .grid .panel:not(.text-panel) { contain: size; }
  .times { margin-left: 0; }
}
`;
