/** The style sheet of the tab *Inside*. Healthy is quiet, the current step is blue, and trouble has a shape of its own. */
export const insideStyles = `
.inside-view { --now: var(--vscode-focusBorder); --ink: var(--vscode-foreground); --edge: var(--vscode-contrastBorder, color-mix(in srgb, var(--ink) 26%, var(--page))); --wire: color-mix(in srgb, var(--ink) 55%, var(--page)); --tint: 1; --on-now: var(--vscode-button-foreground); --now-fill: var(--vscode-button-background); }
:is(.vscode-high-contrast, .vscode-high-contrast-light) .inside-view { --tint: 0; --wire: var(--ink); --on-now: var(--page); --now-fill: var(--now); }
.inside-canvas { display: flex; flex: 1; min-height: 0; overflow: auto; }
.diagram { flex: none; margin: auto; font-size: 11px; fill: var(--ink); user-select: none; }
.diagram .title, .diagram .smallTitle { font-weight: 600; }
.diagram .title { font-size: 12px; }
.diagram .note { fill: var(--muted); }
.diagram .middle { text-anchor: middle; }
.diagram .end { text-anchor: end; }
.diagram .icon { fill: none; stroke: var(--muted); stroke-width: 1.2; stroke-linecap: round; stroke-linejoin: round; }
.diagram .icon.cross { stroke: var(--red); stroke-width: 2; }
.diagram .plane { fill: color-mix(in srgb, var(--now) calc(4% * var(--tint)), var(--page)); stroke: var(--edge); stroke-dasharray: 4 3; }
.diagram .copies { fill: none; stroke: var(--edge); stroke-linecap: round; }
.diagram [role=button], .inside-pod { cursor: pointer; outline: none; }
.diagram .node > .shape { fill: color-mix(in srgb, var(--ink) calc(3% * var(--tint)), var(--page)); stroke: var(--edge); }
.diagram .node.troubled > .shape { stroke: var(--red); }
.diagram .node.silent > .shape { fill: color-mix(in srgb, var(--red) calc(6% * var(--tint)), var(--page)); stroke-dasharray: 5 3; }
.diagram .node.troubled > .note, .diagram .note.trouble, .diagram .part.stopped > .note { fill: var(--red); }
.diagram .part > .shape { fill: color-mix(in srgb, var(--ink) calc(7% * var(--tint)), var(--page)); stroke: var(--edge); transition: fill .24s, stroke .24s; }
.diagram .part.is-api > .shape { fill: color-mix(in srgb, var(--now) calc(12% * var(--tint)), var(--page)); stroke: var(--now); }
.diagram .part.noted > .note, .diagram .part:is(.is-api, .actor):not(.untold) > .note { fill: var(--ink); }
.diagram .part.active > .shape { stroke: var(--now); }
.diagram .part.actor > .shape { fill: color-mix(in srgb, var(--now) calc(22% * var(--tint)), var(--page)); stroke-width: 2; }
.diagram .part:is(.active, .is-api:not(.untold)) > .icon:not(.cross) { stroke: var(--vscode-textLink-foreground); }
.diagram .part.failed > .shape { fill: color-mix(in srgb, var(--red) calc(9% * var(--tint)), var(--page)); stroke: var(--red); }
.diagram .part.stopped > .shape { fill: color-mix(in srgb, var(--red) calc(9% * var(--tint)), var(--page)); stroke: var(--red); stroke-dasharray: 4 3; }
.diagram :is(.part.silent, .part.absent, .part.untold, .node.absent) > .shape { fill: var(--page); stroke: var(--edge); stroke-dasharray: 4 3; }
.diagram .part:is(.silent, .absent, .untold) > text { fill: var(--muted); }
.diagram :is([role=button], .inside-pod):hover > .shape { stroke: var(--ink); }
.diagram .is-about.is-about > .shape { stroke: var(--vscode-charts-purple); stroke-width: 3; }
.diagram :is([aria-pressed=true], :focus-visible, .selected):is(.part, .node, .inside-pod) > .shape.shape { stroke: var(--ink); stroke-width: 2; }
.diagram :is(.check, .plane-copy) > .shape { fill: var(--page); stroke: var(--edge); }
.diagram .check .sign { fill: none; stroke: var(--muted); stroke-linecap: round; stroke-linejoin: round; }
.diagram .check.passed .sign { stroke: var(--vscode-charts-green); stroke-width: 2; animation: inside-appear .3s backwards; }
.diagram .check-1.passed .sign { animation-delay: .5s; }
.diagram .check-2.passed .sign { animation-delay: 1s; }
.diagram .check.refused :is(.shape, .sign), .diagram .plane-copy.down > .shape { stroke: var(--red); stroke-width: 2; }
.diagram .plane-copy.down > text { fill: var(--red); }
.diagram .plane-copy.leads > .shape { stroke: var(--now); }
.inside-wire { pointer-events: none; }
.inside-wire .line { fill: none; stroke: var(--wire); stroke-width: 1.5; }
.inside-wire .arrow { fill: var(--wire); }
.inside-wire.active .line { stroke: var(--now); stroke-width: 2.5; }
.inside-wire.active .arrow { fill: var(--now); stroke: var(--now); }
.inside-wire.down .line { stroke: var(--red); stroke-width: 1; stroke-dasharray: 2 3; }
.inside-wire.down .arrow { fill: none; stroke: var(--red); stroke-width: 2; stroke-linecap: round; }
.inside-wire .badge circle { fill: var(--page); stroke: var(--wire); }
.inside-wire.current .badge circle { fill: var(--now-fill); stroke: var(--now); }
.inside-wire.current .badge text { fill: var(--on-now); }
.request-dot { fill: var(--vscode-textLink-foreground); stroke: var(--page); stroke-width: 1.5; opacity: 0; pointer-events: none; animation: inside-travel 2.2s ease-in-out; }
.request-dot.trouble { fill: var(--red); }
.inside-pod { --pod: var(--vscode-charts-blue); }
.inside-pod.chosen { transition: transform .7s ease-in-out; animation: inside-appear .4s; }
.inside-pod > .shape { fill: color-mix(in srgb, var(--pod) calc(14% * var(--tint)), var(--page)); stroke: color-mix(in srgb, var(--pod) calc(100% - 50% * var(--tint)), var(--page)); }
.inside-pod.chosen > .shape { stroke: var(--pod); }
.inside-pod .sign { fill: none; stroke: var(--pod); stroke-width: 1.3; stroke-linecap: round; }
.inside-pod .half { fill: var(--pod); }
.inside-pod.is-ready .sign { fill: var(--healthy); stroke: var(--healthy); }
.inside-pod:is(.is-waiting, .is-notReady) { --pod: var(--yellow); }
.inside-pod.is-broken { --pod: var(--red); }
.inside-pod:is(.is-ending, .is-lost, .is-done) { --pod: var(--muted); }
.inside-pod:is(.is-waiting, .is-assigned, .is-ending, .is-lost) > .shape { fill: var(--page); stroke: var(--pod); stroke-dasharray: 3 2; }
.inside-pod:is(.is-ending, .is-lost) text { fill: var(--muted); text-decoration-line: line-through; }
@keyframes inside-travel { from { offset-distance: 0%; } 4%, 94% { opacity: 1; } to { offset-distance: 100%; } }
@keyframes inside-appear { from { opacity: 0; } }
@media (prefers-reduced-motion: reduce) { .diagram * { animation: none !important; transition: none !important; } }
.vscode-reduce-motion .diagram * { animation: none !important; transition: none !important; }

.inside-bar { display: flex; align-items: center; gap: 10px; flex: none; min-height: 58px; padding: 2px 6px 2px 12px; border-top: 1px solid var(--line); }
.inside-bar .controls { display: flex; gap: 2px; margin-left: -4px; }
.inside-bar .extras { display: grid; grid-template-columns: auto auto; }
.icon-button { display: grid; place-items: center; width: 24px; height: 24px; border-radius: 3px; }
.inside-bar .icon-button svg { width: 16px; height: 16px; fill: none; stroke: currentColor; stroke-width: 1.2; stroke-linecap: round; stroke-linejoin: round; }
.inside-bar .controls svg { fill: currentColor; }
.inside-bar .controls .icon-button { width: 28px; height: 28px; }
.inside-bar .icon-button:is(:hover, [aria-pressed=true]) { background: var(--vscode-toolbar-hoverBackground, var(--vscode-list-hoverBackground)); outline: 1px solid var(--vscode-contrastActiveBorder, transparent); }
.inside-bar .icon-button:focus-visible { outline: 1px solid var(--now); }
.inside-bar .icon-button[data-do=play] { border-radius: 50%; color: var(--on-now); background: var(--now-fill); }
.inside-bar .icon-button[aria-disabled=true] { opacity: .4; background: none; cursor: default; }
.inside-caption { flex: 1; min-width: 0; }
.inside-bar p { margin: 0; }
.inside-bar .sentence { display: block; padding: 0; border: 0; font-size: 13px; line-height: 18px; }
.inside-bar .step-number { display: inline-block; min-width: 18px; margin-right: 2px; border-radius: 9px; font-size: 11px; font-weight: 400; text-align: center; vertical-align: top; color: var(--on-now); background: var(--now-fill); }
.inside-bar .trouble .step-number { border-radius: 2px; color: var(--page); background: var(--red); }
.inside-bar .more { display: flex; gap: 12px; margin: 0; font-size: 11px; line-height: 17px; color: var(--muted); }
.inside-bar .more span { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.inside-bar select { font: inherit; color: var(--vscode-dropdown-foreground); background: var(--vscode-dropdown-background); border: 1px solid var(--line); }
.text-form { padding: 4px 12px 12px; height: max-content; }
.text-form h2 { margin: 10px 0 2px; font-size: 13px; }
.text-form :is(ol, ul) { margin: 0; }
.text-form button { vertical-align: top; white-space: normal; }
.text-form [aria-current=step] { font-weight: 600; }
@media (max-width: 699px) { .inside-bar { min-height: 74px; gap: 6px; } .inside-bar .sentence { font-size: 12px; line-height: 17px; } }
@media (min-width: 1200px) and (min-height: 640px) { .inside-bar { min-height: 68px; } .inside-bar .sentence { font-size: 16px; line-height: 24px; } .inside-bar .step-number { min-width: 24px; border-radius: 12px; font-size: 13px; } .inside-bar .more { font-size: 12px; line-height: 20px; } }

/* The replay has the only play buttons. */
[data-shows=inside] :is(.time .steps, .planes > .notice:first-child) { display: none; }
@media (max-height: 359px) { .inside-bar { min-height: 40px; } .inside-bar .extras { display: flex; } .inside-bar .sentence { font-size: 12px; line-height: 16px; } }
@media (max-height: 299px) { .outage:not([hidden]) ~ .inside-view { .inside-bar { min-height: 0; padding-block: 0; } .more:not(:has(button)) { display: none; } } }
@media (max-height: 559px) { [data-shows=inside] .faults { display: none; } }
`;
