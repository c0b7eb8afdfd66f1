import { warningColour } from '../shared/warning-colour.ts';
import { widePixelsMin } from './finding.tsx';

const tint = (colour: string, percent: number): string =>
  `color-mix(in srgb, ${colour} ${percent}%, var(--vscode-editor-background))`;

/** Mixed with the text's colour, a chart's colour is readable on the background of every theme. */
const readable = (colour: string): string => `color-mix(in srgb, ${colour} 70%, var(--vscode-foreground))`;

/** A probe, a hook, or a replica with its budget fits. A longer fix scrolls. */
const fixLinesMax = 15;

const page = `
body, body:lang(ko) { --bad: var(--vscode-charts-red); --good: var(--vscode-charts-green); --grey: var(--vscode-descriptionForeground); font-size: 13px; line-height: 1.5; }
p { margin: 0 0 4px; }
.muted { font-size: 12px; }
.passed { --state: var(--good); }
.failed { --state: var(--bad); }
.not-tried { --state: ${warningColour}; }
.running { --state: var(--vscode-charts-blue); }
.waiting, .stopped, .not-run, .stale { --state: var(--grey); }
.sign { flex: none; display: inline-block; width: 18px; color: ${readable('var(--state)')}; font-weight: 700; }
.button { flex: none; min-height: 26px; padding: 1px 12px; }
.buttons { display: flex; flex-wrap: wrap; align-items: center; gap: 2px 12px; }
.lesson { flex: 1 1 14em; min-width: 0; max-width: fit-content; overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
.place { font-family: var(--vscode-editor-font-family); font-size: 12px; text-decoration: underline; }
header { position: relative; display: flex; align-items: center; gap: 8px; padding: 6px 12px 6px 8px; border-bottom: 1px solid var(--line); border-left: 4px solid var(--state); background: ${tint('var(--state)', 8)}; }
.verdict { display: flex; flex: 1; flex-wrap: wrap; align-items: baseline; gap: 0 12px; min-width: 0; }
h1 { margin: 0; font-size: 16px; }
h1 .sign { width: 22px; }
progress { position: absolute; inset: auto 0 -1px; width: 100%; height: 3px; appearance: none; }
progress::-webkit-progress-bar { background: none; }
progress::-webkit-progress-value { background: var(--state); }
main { flex: 1; min-height: 0; padding: 0 12px 12px; overflow-y: auto; scrollbar-gutter: stable; }
.intro { max-width: 46em; margin-top: 12px; font-size: 13px; }
.problem { padding: 10px 0; border-bottom: 1px solid var(--line); }
.problem p { white-space: pre-wrap; }
.refusal { padding: 2px 8px; border-left: 3px solid ${warningColour}; background: ${tint(warningColour, 12)}; }
.scenario { border-bottom: 1px solid var(--line); }
h2 { margin: 0; font-size: 13px; }
h2 button { display: flex; align-items: baseline; width: 100%; padding: 5px 0; outline-offset: -1px !important; }
h2 button[aria-disabled=true] { cursor: default; }
h2 button[aria-expanded]::after { content: ''; flex: none; align-self: center; width: 6px; height: 6px; margin: 0 4px 0 auto; border: solid var(--grey); border-width: 0 1.5px 1.5px 0; rotate: -45deg; }
h2 button[aria-expanded=true]::after { rotate: 45deg; }
.title { font-size: 14px; }
.state { flex: none; margin: 0 10px; color: ${readable('var(--state)')}; }
.gist { flex: 1; min-width: 0; padding-right: 8px; overflow: hidden; color: var(--grey); font-weight: 400; white-space: nowrap; text-overflow: ellipsis; }
.stale .state, .stale h2 .sign, .waiting .title, .stopped .title, .not-run .title { font-weight: 400; }
.body { padding-bottom: 8px; }
.comparison { display: grid; grid-template-columns: auto 1fr; gap: 0 10px; margin: 0 0 6px; padding: 4px 8px; border: 1px solid var(--line); border-radius: 3px; }
dt { color: var(--grey); }
dd { display: flex; margin: 0; }
.comparison > div { display: contents; }
.comparison > .losses { display: flex; grid-column: 1 / -1; gap: 10px; }
.losses dd, .comparison > :last-child dd { font-weight: 600; }
.finding { display: grid; gap: 4px 20px; margin-bottom: 4px; }
.figure ~ .finding { margin-top: 8px; }
.edit { min-width: 0; }
summary { width: fit-content; cursor: pointer; }
pre { box-sizing: content-box; max-height: ${fixLinesMax * 16}px; margin: 2px 0 0; overflow: auto; border: 1px solid var(--line); border-radius: 3px; font: 12px/16px var(--vscode-editor-font-family); }
pre > * { display: block; min-width: fit-content; padding: 0 6px; text-decoration: none; }
.hunk { color: var(--grey); }
ins { background: ${tint('var(--good)', 14)}; }
del { background: ${tint('var(--bad)', 14)}; }
.side-effect { margin: 2px 0 0; padding-left: 8px; border-left: 3px solid ${warningColour}; font-size: 12px; }
.notes { margin-top: 10px; color: var(--grey); font-size: 12px; }
.notes ul { margin: 2px 0 0; padding-left: 18px; }
.text-table { margin: 0; font-size: 12px; }
.text-table :is(th, td) { padding-block: 2px; }
.subject { overflow-wrap: anywhere; }
.fails { font-weight: 600; }
.fails td:last-child::before { content: '✕ '; color: ${readable('var(--bad)')}; }
@media (min-width: ${widePixelsMin}px) { .finding:has(.edit) { grid-template-columns: 3fr 2fr; } }
`;

const picture = `
.figure { --names: clamp(120px, 24vw, 220px); display: flex; flex-direction: column; }
.switches { display: flex; gap: 14px; font-size: 12px; }
.switches:has(+ .picture) { order: 1; }
.picture { position: relative; display: grid; grid-template-columns: var(--names) minmax(0, 1fr); padding-top: 2px; overflow: clip; font-size: 12px; line-height: 16px; }
.pods { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; row-gap: 3px; margin-top: 4px; padding: 5px 0 4px; border-top: 1px solid var(--line); }
.lost { --look: var(--bad); }
.expected { --look: var(--grey); }
.background { position: absolute; inset: 0 0 16px var(--names); }
.band { position: absolute; inset-block: 0; background: color-mix(in srgb, var(--look) 13%, transparent); }
.track { position: relative; grid-column: 2; }
.action { position: absolute; font-size: 11px; white-space: nowrap; pointer-events: none; }
.action span { display: block; padding: 0 4px; overflow: hidden; text-overflow: ellipsis; }
.action::before { content: ''; position: absolute; top: 3px; left: 0; height: 4000px; border-left: 1px dotted var(--grey); }
.action.flipped { text-align: right; }
.action.flipped::before { right: 0; left: auto; }
.url { position: relative; grid-column: 1 / -1; width: fit-content; max-width: 100%; margin-top: 2px; padding-right: 4px; overflow: hidden; background: var(--vscode-editor-background); white-space: nowrap; text-overflow: ellipsis; }
.count { grid-column: 1; padding-right: 10px; color: var(--grey); text-align: right; }
.count.lost { color: ${readable('var(--bad)')}; font-weight: 700; }
.signs { display: block; width: 100%; height: 12px; margin: 2px 0; overflow: visible; fill: none; stroke: var(--look); }
.signs.answered { stroke: var(--good); }
.signs.lost { stroke-width: 1.75; }
.pod-name { display: flex; grid-column: 1; height: 20px; padding-right: 8px; overflow: hidden; line-height: 20px; white-space: nowrap; }
.shrinks { overflow: hidden; text-overflow: ellipsis; }
.node { flex: none; max-width: 45%; margin-left: auto; padding-left: 6px; overflow: hidden; color: var(--grey); font-size: 11px; text-overflow: ellipsis; }
.life { position: relative; height: 20px; }
.life .signs { position: absolute; height: 4px; margin: 0; overflow: hidden; }
.phase { position: absolute; inset-block: 0; display: flex; flex-wrap: wrap; justify-content: center; overflow: hidden; border: 1px solid var(--grey); background: var(--vscode-editor-background); font-size: 11px; white-space: nowrap; }
.phase::before { content: ''; height: 20px; }
.phase span { z-index: 1; height: 14px; margin-top: 3px; padding: 0 2px; background: inherit; line-height: 14px; }
.phase.waiting { border-style: dotted; }
.phase.starting, .phase.unready { border-style: dashed; }
.phase.listening { border: 1px dashed var(--good); }
.phase.ready { border-color: var(--good); background: ${tint('var(--good)', 22)}; }
.phase.stopping { background: ${tint('var(--grey)', 20)}; }
.gap { position: absolute; inset-block: 0; border: 2px solid var(--look); background: repeating-linear-gradient(135deg, var(--look) 0 2px, var(--vscode-editor-background) 2px 6px); }
.gap.expected { border: 1px dashed var(--look); background: radial-gradient(var(--look) 1px, transparent 1.5px) 0 0 / 6px 6px; }
.words { position: relative; width: fit-content; padding-right: 4px; background: var(--vscode-editor-background); color: ${readable('var(--bad)')}; font-weight: 600; }
.words.expected { color: inherit; font-weight: 400; }
.axis { height: 16px; border-top: 1px solid var(--grey); background: var(--vscode-editor-background); color: var(--grey); font-size: 11px; }
.axis span { position: absolute; padding-left: 3px; border-left: 1px solid var(--grey); white-space: nowrap; }
@media (max-width: ${widePixelsMin - 1}px) { .figure:has(.node) { --names: 150px; } }
`;

/** Colour never tells anything alone: each state has a sign and a word, and each gap a pattern and words. */
export const trialStyles: string = page + picture;
