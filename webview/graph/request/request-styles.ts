/** The style sheet of “Follow a request”. The blue line is the API server; who talks to it stands beside it. */
export const requestStyles = `
.request { display: flex; flex-direction: column; flex: 1; min-height: 0; }
.request header { padding: 12px 20px 10px; border-bottom: 1px solid var(--line); }
.request h1 { display: flex; gap: 12px; align-items: baseline; margin: 0; font-size: 14px; line-height: 20px; }
.request code, .request pre { font-family: var(--vscode-editor-font-family); }
.request header p { margin: 2px 0 10px; min-height: 20px; }
.request select { margin-left: auto; max-width: 45%; height: 24px; font: 12px var(--vscode-font-family); color: var(--vscode-dropdown-foreground, inherit); background: var(--vscode-dropdown-background, var(--page)); border: 1px solid var(--vscode-dropdown-border, var(--line)); border-radius: 2px; }
.strip .bar { display: flex; height: 10px; }
.strip i { min-width: 1px; background: color-mix(in srgb, var(--vscode-foreground) 24%, var(--page)); border-right: 1px solid var(--page); }
.strip i.control { min-width: 3px; background: var(--vscode-focusBorder); }
.strip .labels { display: flex; flex-wrap: wrap; gap: 0 16px; margin-top: 4px; font-size: 11px; line-height: 16px; color: var(--muted); }
.strip .labels .control::before { content: ''; display: inline-block; width: 7px; height: 7px; margin-right: 5px; background: var(--vscode-focusBorder); }
.way { display: grid; grid-template-columns: 404px 1fr; flex: 1; min-height: 0; }
.way ol { list-style: none; margin: 0; padding: 8px 0 20px; overflow: auto; }
.stop { display: grid; grid-template-columns: 62px 22px 1fr; width: 100%; padding: 0 12px 0 0; }
.stop .at { padding-top: 7px; font-size: 11px; line-height: 18px; text-align: right; color: var(--muted); font-variant-numeric: tabular-nums; }
.stop .spine { position: relative; }
.stop .spine::before { content: ''; position: absolute; left: 9px; top: 0; bottom: 0; width: 4px; background: color-mix(in srgb, var(--vscode-focusBorder) 55%, var(--page)); }
li:last-child > .stop .spine::before { bottom: auto; height: 16px; }
.stop .spine::after { content: ''; position: absolute; left: 6px; top: 11px; width: 10px; height: 10px; border-radius: 50%; background: var(--page); border: 2px solid var(--vscode-focusBorder); }
.stop .what { padding: 6px 10px 7px 8px; border-radius: 3px; min-width: 0; }
.stop.out .what { position: relative; margin-left: 26px; }
.stop.out .what::before { content: ''; position: absolute; left: -30px; top: 15px; width: 27px; border-top: 1.5px solid var(--vscode-focusBorder); }
.stop b { display: block; font-weight: 600; line-height: 19px; }
.stop .what span { display: block; font-size: 12px; line-height: 17px; color: var(--muted); }
.stop:hover .what { background: var(--vscode-list-hoverBackground); }
.stop[aria-expanded=true] .what { background: var(--vscode-toolbar-activeBackground, var(--vscode-list-inactiveSelectionBackground)); outline: 1px solid var(--vscode-contrastBorder, transparent); }
.stop[aria-expanded=true] .spine::after { background: var(--vscode-focusBorder); }
.way .note { position: relative; padding: 7px 12px 7px 92px; font-size: 12px; line-height: 17px; color: var(--muted); }
.way .note::before { content: ''; position: absolute; left: 71px; top: 0; bottom: 0; width: 4px; background: color-mix(in srgb, var(--vscode-focusBorder) 55%, var(--page)); }
.way .note.key::before { top: 14px; }
.way .note b { color: var(--vscode-foreground); font-weight: 600; }
.stop-detail { padding: 16px 22px 24px; border-left: 1px solid var(--line); overflow: auto; }
.stop-detail h2 { margin: 0 0 2px; font-size: 16px; line-height: 22px; font-weight: 600; }
.stop-detail p { margin: 0 0 12px; max-width: 62ch; }
.stop-detail .quiet { margin-top: 10px; font-size: 12px; color: var(--muted); }
.stop-detail pre { margin: 0 0 12px; padding: 8px 12px; font-size: 12px; line-height: 18px; white-space: pre-wrap; border-radius: 3px; border: 1px solid var(--vscode-contrastBorder, transparent); background: var(--vscode-textCodeBlock-background, var(--vscode-editorWidget-background)); }
.stop-detail ins { text-decoration: none; }
.stop-detail ins::before { content: '+ '; color: var(--muted); }
.decision { width: 100%; border-collapse: collapse; font-size: 12px; line-height: 17px; }
.decision th { padding: 5px 8px 5px 0; font-weight: 600; text-align: left; vertical-align: bottom; }
.decision th[scope=row] { width: 38%; font-weight: 400; vertical-align: top; }
.decision th code { display: block; font-size: 11px; color: var(--muted); }
.decision th[scope=col], .decision td { padding: 5px 8px; vertical-align: top; }
.decision tr + tr > * { border-top: 1px solid color-mix(in srgb, var(--line) 70%, transparent); }
.decision .heading > * { padding-top: 12px; color: var(--muted); }
.decision .chosen { background: color-mix(in srgb, var(--vscode-focusBorder) 13%, transparent); }
.decision small { display: block; font-size: 11px; line-height: 14px; color: var(--muted); }
.decision .no { color: var(--red); }
.decision .same { display: none; }
.decision.whole .same { display: table-row; }
.decision .sum > * { font-weight: 600; font-size: 13px; border-top-color: var(--vscode-foreground); }
.score { display: block; height: 4px; margin-top: 3px; border-radius: 1px; background: var(--muted); }
.chosen .score { background: var(--vscode-focusBorder); }
.decision th[scope=col] { white-space: nowrap; }
@media (max-height: 560px) {
  .request header { padding: 3px 12px 4px; }
  .request header p { margin: 0; min-height: 0; font-size: 12px; line-height: 17px; }
  .strip { display: flex; gap: 12px; align-items: center; }
  .strip .bar { flex: 1 0 20%; height: 6px; }
  .strip .labels { margin-top: 0; }
  .way { grid-template-columns: minmax(300px, 34%) 1fr; }
  .way ol { padding-block: 0 4px; }
  .way .note { padding-block: 2px; font-size: 11px; line-height: 14px; }
  .stop { padding-right: 4px; font-size: 12px; }
  .stop .at { padding-top: 3px; }
  .stop .spine::after { top: 7px; }
  .stop .what { padding: 4px 4px 4px 8px; }
  .stop b { line-height: 16px; }
  .stop.out .what { margin-left: 12px; }
  .stop.out .what::before { left: -16px; top: 11px; width: 18px; }
  .stop[aria-expanded=false] .what span { display: none; }
  .stop-detail { display: flex; flex-direction: column; padding: 5px 12px; font-size: 12px; }
  .stop-detail h2 { order: -2; font-size: 13px; line-height: 18px; }
  .stop-detail > div { order: -1; }
  .stop-detail :is(p, .quiet) { margin: 2px 0 4px; max-width: none; }
  .decision tr :is(th[scope], td), .decision .heading > * { padding: 1px 4px; line-height: 16px; }
  .decision td { font-size: 11px; }
  .decision:not(.whole) th code { display: none; }
  .score { height: 3px; margin: 0 0 1px; }
}
@media (max-height: 359px) {
  .request .strip, .decision:not(.whole) th small { display: none; }
  .decision th[scope=row] { width: 36%; font-size: 11px; }
  .decision tr :is(th[scope], td), .decision .heading > * { padding: 0 2px; line-height: 14px; }
}
.slim header { padding: 10px 12px; }
.slim .way { display: block; overflow: auto; }
.slim .way ol { overflow: visible; }
.slim .stop-detail { margin: 2px 12px 10px 34px; padding: 10px 12px 12px; border: 1px solid var(--line); border-radius: 3px; background: var(--vscode-editorWidget-background); }
`;
