/** The room for the network of the nodes, between their heads and the first row. */
export const laneHeight = 30;

/** The style sheet of “Follow a packet”. */
export const packetStyles = `
.packet { display: flex; flex-direction: column; flex: 1 1 0; min-height: 0; border-top: 1px solid var(--line); }
.has-packet .grid { flex: 0 1 auto; max-height: 48%; }
.has-packet .heads { z-index: 6; }
.has-packet .rows { margin-top: ${laneHeight}px; min-height: 0; }
.has-packet .columns { top: -${laneHeight}px; }
.has-packet .uses > :not(.shield) { background: var(--page); }
.has-packet :is(.calls, .container-count), .request:not([hidden]) ~ .packet { display: none; }
.packet header { padding: 4px 12px; border-bottom: 1px solid var(--line); }
.packet header > div { display: flex; gap: 12px; align-items: baseline; justify-content: space-between; }
.packet header span:has(> button) { display: flex; flex: none; gap: 10px; align-items: center; font-size: 12px; }
.packet .turn { width: 24px; height: 22px; border: 1px solid var(--line); border-radius: 3px; text-align: center; }
.packet h2 { margin: 0; font-size: 13px; font-weight: 600; }
.packet h2 .k { margin-left: 8px; font-weight: 400; }
.packet.outdated h2 .origin, .packet:not(.outdated) h2 .warn { display: none; }
.packet.outdated :is(ol, header p), main:has(> .packet.outdated) .packet-line > * { filter: grayscale(1); }
.packet header p { margin: 0; }
.packet ol { flex: 1; margin: 0; padding: 2px 0; overflow: auto; scrollbar-color: var(--muted) transparent; scrollbar-width: thin; list-style: none; }
.hop { display: grid; grid-template-columns: 18px minmax(0, 2fr) minmax(0, 3fr); gap: 2px 12px; padding: 5px 12px; cursor: pointer; }
.hop:hover { background: var(--vscode-list-hoverBackground); }
.hop:focus-visible { outline-offset: -1px; }
.hop[aria-current=step] { background: color-mix(in srgb, var(--vscode-focusBorder) 13%, transparent); box-shadow: inset 3px 0 var(--vscode-focusBorder); }
.hop b { display: block; font-weight: 600; }
.hop p { margin: 0; font-size: 12px; line-height: 18px; color: var(--muted); }
.hop code { font-size: 11px; }
.hop .rule { display: block; line-height: 17px; color: var(--muted); }
.hop .rule + .rule { margin-top: 4px; }
.hop summary { width: fit-content; font-size: 12px; color: var(--vscode-textLink-foreground); }
.hop ins { font-weight: 700; text-underline-offset: 3px; }
.narrow .hop { grid-template-columns: 18px minmax(0, 1fr); gap: 2px 8px; }
.narrow .hop > :last-child { grid-column: 2; }
.hop-mark { display: block; width: 18px; height: 18px; border: 1.5px solid var(--vscode-focusBorder); border-radius: 50%; background: var(--page); font-size: 11px; font-weight: 600; line-height: 15px; text-align: center; }
.hop-mark.stopped { border-color: var(--red); background: var(--red); color: var(--page); }
.packet-line > svg { z-index: -1; }
.packet-line, .packet-line > svg { position: absolute; inset: 0; width: 100%; height: 100%; overflow: visible; pointer-events: none; }
.packet-line path { fill: none; stroke: var(--vscode-focusBorder); stroke-width: 2; stroke-linejoin: round; }
.packet-line .lane { position: absolute; top: -${laneHeight / 2 + 9}px; }
.packet-line .hop-mark { position: absolute; z-index: 5; left: -9px; top: -9px; scroll-margin: 56px 0 12px; }
.parcel { position: absolute; z-index: 4; left: 0; top: 0; width: 24px; height: 24px; border-radius: 50%; background: var(--vscode-focusBorder); transition: offset-distance .5s ease-in-out; }
@media (max-height: 640px) {
.has-packet:has(.request[hidden]) :is(.tools, .time) { display: none; }
.has-packet .grid { max-height: 45%; }
.packet h2 { overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
.hop { padding-block: 1px; }
.hop:not([aria-current=step]) :is(p, .rule, details) { display: none; }
}
@media (max-height: 450px) {
.has-packet .grid { max-height: 58%; }
.has-packet :is(.heads, .head) { height: 26px; padding-top: 4px; overflow: hidden; }
.has-packet .head > :not(.title), .has-packet .heads .corner { visibility: hidden; }
.hop { font-size: 12px; }
body:not(.narrow) .hop { grid-template-columns: 18px minmax(0, 1fr) minmax(0, 1fr); }
}
`;
