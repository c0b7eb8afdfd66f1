/** Boxes have the colours of their kinds, as in the tab *Objects*. The heights agree with `faceOfPod`. */
export const closeStyles = `
.up-close { --ink: var(--vscode-foreground); --tint: 11%; --edge: 60%; --node: color-mix(in srgb, var(--ink) 4%, var(--page)); --node-edge: color-mix(in srgb, var(--ink) 24%, var(--page)); }
:is(.vscode-high-contrast, .vscode-high-contrast-light) .up-close { --tint: 0%; --edge: 100%; --node: var(--page); --node-edge: var(--line); }
.up-close :is(.pod.close, .service-box, .head, .texts) { --muted: color-mix(in srgb, var(--vscode-descriptionForeground) 65%, var(--ink)); }
.up-close .k.bad { color: color-mix(in srgb, var(--red) 70%, var(--ink)); }
.up-close .glyph { flex: none; align-self: center; fill: none; stroke: var(--app); stroke-width: 1.2; stroke-linecap: round; stroke-linejoin: round; }
.up-close .kind-name { flex: none; font-size: 11px; font-weight: 400; color: color-mix(in srgb, var(--app) 40%, var(--ink)); }
.up-close .one-line { display: flex; align-items: center; gap: 4px; min-width: 0; height: 15px; line-height: 15px; white-space: nowrap; }
.up-close .one-line > :is(span, b) { overflow: hidden; text-overflow: ellipsis; }
.up-close .spread { justify-content: space-between; }

.grid.one-app { overflow-x: auto; }
.one-app > :is(.heads, .rows) { width: var(--width); }
.up-close .heads { height: var(--heads); border: 0; }
.up-close .head { --app: var(--ink); top: 5px; height: calc(var(--heads) - 5px); padding: 2px 10px 0; isolation: isolate; }
.up-close .head::before, .up-close .column::before { content: ''; position: absolute; z-index: -1; inset: 0 3px; border: 1px solid var(--node-edge); background: var(--node); }
.up-close .head::before { border-bottom: 0; border-radius: 8px 8px 0 0; }
.up-close .head .title { gap: 5px; height: 20px; }
.up-close .head .state { line-height: 14px; }
.up-close .cut { top: -2px; clip-path: inset(0 0 38px); }
.up-close .break { margin-right: -5px; }
.meters { display: flex; flex-wrap: wrap; gap: 2px 8px; margin-top: 1px; font-size: 11px; }
.meter { flex: 1 1 100%; min-width: 0; }
.up-close.low-heads .meters { flex-wrap: nowrap; }
.up-close.low-heads .meter { flex-basis: auto; }
.meter .load { height: 4px; margin-top: 1px; border-radius: 2px; }
.meter .load i { height: 4px; border-radius: 2px; }
.meter .load:not(.hot) i { background: var(--vscode-terminal-ansiCyan); }
.up-close .rows { min-height: 96px; }
.up-close .column { bottom: 5px; border: 0; isolation: isolate; }
.up-close .column::before { border-top: 0; border-radius: 0 0 8px 8px; }
.up-close .column.lost::before, .up-close .no-node::before { border-style: none dashed dashed; background: none; }
.up-close .head.no-node::before { border-style: dashed dashed none; }
.up-close .empty { top: calc(var(--heads) + 12px); border: 1px dashed var(--muted); border-radius: 6px; }

.up-close .row:not(.close) .text > * { background: var(--node); box-shadow: 3px 0 var(--node), -3px 0 var(--node); }
.up-close .row:not([data-heading=''])::before { right: auto; margin-left: 12px; background: var(--node); }
.row.close::after, .row.close[data-heading='']::before { content: none; }
.row.close { --app: var(--vscode-charts-blue); }
.row.close > svg, .service-box, .up-close .calls g { --app: var(--vscode-charts-purple); }
.up-close .calls { z-index: 1; }
.row.close [role=rowheader] { z-index: 3; }
.row.close [role=rowheader]:hover { background: color-mix(in srgb, var(--app) 10%, transparent); }
.row.close:not(:has(.app-frame)) [role=rowheader] { z-index: 0; background: none; }
.app-frame { position: absolute; border: 1px solid color-mix(in srgb, var(--app) var(--edge), var(--page)); border-radius: 7px; }
.frame-foot { position: absolute; border-radius: 0 0 7px 7px; background: color-mix(in srgb, var(--app) var(--tint), var(--page)); }
.frame-foot.bare { --app: var(--muted); border-radius: 5px; }
.up-close .row.close .texts .text > :not(.number, .shield) { background: none; box-shadow: none; }
.text.workloads b { font-size: 12px; }
.text.workloads .kind { margin: 0; }
.workloads .glyph:not(:first-child) { margin-left: 12px; }

.service-box { position: absolute; display: grid; grid-template-columns: auto minmax(11em, 1fr) auto; gap: 1px 12px; align-content: center; padding: 0 11px; border: 1px solid color-mix(in srgb, var(--app) var(--edge), var(--page)); border-radius: 7px; background: color-mix(in srgb, var(--app) var(--tint), var(--page)); font-size: 12px; pointer-events: auto; cursor: pointer; }
.service-box b { font-weight: 600; }
.service-box .route { flex-shrink: 1000; }
.up-close .service-box .one-line { gap: 6px; }
.service-box .number { position: static; }
.service-box.tall { grid-template-columns: auto auto; justify-content: space-between; }
.service-box > :last-child { justify-content: end; }
.service-box.tall .address { grid-area: 2 / 1 / 3 / 3; }
.service-box:hover { border-color: var(--app); }
.service-box.unserved { border: 1px dashed var(--yellow); }
.service-box.failing { --app: var(--red); border: 1px dashed var(--red); }
.row.close .rail { stroke-width: 2; stroke-linejoin: round; }
.row.close .unused { fill: none; stroke: var(--muted); stroke-dasharray: 2 3; }
.up-close .share { position: absolute; line-height: 15px; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }

.pod.close { display: block; padding: 4px 6px; border-radius: 6px; font-size: 11px; line-height: 15px; }
.pod.close:not(.done, [class*=colour-]) { --app: var(--vscode-terminal-ansiCyan); }
.pod.close.ready:not(.old, .faulty, :hover) { border-color: color-mix(in srgb, var(--app) var(--edge), var(--page)); }
.pod.close:is(.lost, .ending, .deleted) { background: var(--node); }
.pod.close.hit { background: color-mix(in srgb, var(--app) 24%, var(--page)); }
.up-close .pod.close.old { --app: var(--muted); }
.pod.close .name { overflow: hidden; font-size: 12px; font-weight: 600; white-space: normal; word-break: normal; }
.pod.close .name.keeps-end { white-space: nowrap; text-overflow: ellipsis; direction: rtl; text-align: left; }
.pod.close small { color: inherit; }
.pod.close .ip { flex: none; max-width: 100%; }
.pod .version { padding: 0 5px; border: 1px solid var(--ink); border-radius: 7px; line-height: 12px; height: 14px; color: var(--page); background: var(--ink); }
.pod.old .version { border-color: var(--muted); color: inherit; background: none; }
.pod .container { margin-top: 3px; padding: 1px 4px; border: 1px solid color-mix(in srgb, var(--app) calc(var(--edge) * .6), var(--page)); border-radius: 4px; background: var(--page); }
.pod .container:is(.is-waiting, .is-running, .is-failed) { border: 1px dashed var(--muted); }
.pod .container.is-failed { border-color: var(--red); }
.pod .container:is(.is-completed, .is-hidden) { --app: var(--muted); }
.pod .container.is-completed { color: var(--muted); }
.pod .container .if-room > * { margin-left: 3px; }
.pod .container .glyph { margin: 2px -2px 0 0; stroke-width: 1; }
.pod .image-name { direction: rtl; }
.pod .volume { --app: var(--vscode-charts-green); margin-top: 2px; }
`;
