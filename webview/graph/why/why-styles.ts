/** The style sheet of the strip of hops. */
export const whyStyles: string = `
.why-strip { position: relative; z-index: 6; display: flex; flex-direction: column; flex: none; max-height: calc(100% - 36px); border-top: 1px solid var(--vscode-focusBorder); background: var(--page); }
.why-strip:focus-visible { outline: none; }
.why-strip:not([hidden]) ~ .time { display: none; }
.why-strip header { display: flex; gap: 10px; align-items: baseline; padding: 6px 12px 0; white-space: nowrap; }
.why-strip h2 { margin: 0; overflow: hidden; font-size: 13px; font-weight: 600; text-overflow: ellipsis; }
.why-strip header > div { display: flex; gap: 12px; margin-left: auto; font-size: 12px; }
.why-strip .spoken { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
.why-body { padding: 0 12px 10px; overflow: hidden auto; scrollbar-color: var(--muted) transparent; scrollbar-width: thin; }
.why-body > [aria-busy=true] { opacity: .55; }
.why-body > div > * { margin: 8px 0 0; }
.why-body ol { display: flex; flex-wrap: wrap; gap: 10px 0; padding: 3px 0 0; list-style: none; }
.why-body li { --state: var(--vscode-charts-green); display: flex; align-items: center; max-width: 100%; }
.why-body li.blamed { --state: var(--yellow); }
.why-body li.failed { --state: var(--red); }
.why-body li + li::before { content: ''; flex: none; width: 24px; height: 10px; margin: 0 3px; background: var(--muted); clip-path: polygon(0 4px, calc(100% - 6px) 4px, calc(100% - 6px) 0, 100% 50%, calc(100% - 6px) 100%, calc(100% - 6px) 6px, 0 6px); forced-color-adjust: none; }
.narrow .why-body li + li::before { width: 12px; margin: 0 2px; }
.why-hop { position: relative; min-width: 52px; padding: 4px 12px 5px 10px; border: 1px solid var(--vscode-contrastBorder, color-mix(in srgb, var(--muted) 45%, transparent)); border-radius: 5px; background: var(--vscode-editorWidget-background); line-height: 17px; }
.narrow .why-hop { padding-inline: 7px; }
button.why-hop:hover b { color: var(--vscode-textLink-foreground); text-decoration: underline; }
.failed > .why-hop { border-color: var(--red); box-shadow: 0 0 0 1px var(--red); background: color-mix(in srgb, var(--red) 12%, var(--page)); }
.blamed > .why-hop { border-color: var(--yellow); }
.narrow .passed code { display: none; }
.why-hop small { display: block; font-size: 11px; color: var(--muted); }
.why-hop b { font-weight: 600; }
.why-hop code { font-size: 11px; line-height: 1; color: var(--muted); }
.why-hop i { position: absolute; top: -7px; right: -6px; width: 16px; height: 16px; border-radius: 50%; background: var(--state); color: var(--page); font-size: 10px; font-style: normal; font-weight: 700; line-height: 16px; text-align: center; }
.why-body .verdict span { display: block; font-size: 12px; color: var(--muted); }
.why-next { display: flex; flex-wrap: wrap; gap: 6px 12px; }
.why-next.outdated { align-items: center; }
.why-body .words { width: 100%; }
.why-body ol ~ .box.calm { border-left-color: var(--yellow); }
`;
