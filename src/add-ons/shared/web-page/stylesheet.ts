/** The styles of all sites, light or dark as the browser prefers. */
export const stylesheet: string = `
:root {
  color-scheme: light dark;
  --page: #ffffff; --surface: #f5f6f8; --ink: #1f2328; --muted: #59636e; --line: #d1d9e0; --edge: #818b98;
  --accent: #0860ca; --good: #17722f; --warn: #855a00; --bad: #c21f2b;
}
@media (prefers-color-scheme: dark) {
  :root {
    --page: #16191e; --surface: #20242b; --ink: #e4e8ee; --muted: #a4adb9; --line: #383f49; --edge: #747e8b;
    --accent: #6cb2ff; --good: #5fd07a; --warn: #e3b341; --bad: #ff8a82;
  }
}
* { box-sizing: border-box; }
body { margin: 0; background: var(--page); color: var(--ink); font: 14px/1.5 system-ui, sans-serif; }
:lang(ko) { word-break: keep-all; }
main { padding: 12px 20px 32px; overflow-wrap: break-word; }
h1 { margin: 0 0 12px; font-size: 20px; }
h2 { font-size: 16px; }
a { color: var(--accent); }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 1px; }
code, pre, textarea { font: 13px/1.5 ui-monospace, Consolas, monospace; }
pre { padding: 8px 12px; background: var(--surface); white-space: pre-wrap; overflow-wrap: anywhere; }
table { border-collapse: collapse; }
th, td { padding: 6px 16px 6px 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
button, input, select { font: inherit; }
button, input, select, textarea {
  max-width: 100%; padding: 4px 10px; border: 1px solid var(--edge); border-radius: 4px;
  background: var(--page); color: inherit;
}
button { background: var(--surface); cursor: pointer; }
button.primary { border-color: var(--accent); background: var(--accent); color: var(--page); }

.site-header {
  display: flex; flex-wrap: wrap; gap: 4px 20px; align-items: center; min-height: 44px; padding: 6px 20px;
  border-bottom: 1px solid var(--line); background: var(--surface);
}
.site-header nav, .actions { display: flex; flex-wrap: wrap; gap: 4px 16px; align-items: center; }
.site-name { color: inherit; font-weight: 700; text-decoration: none; }
.site-label { margin: 0 0 0 auto; color: var(--warn); font-weight: 600; }

.fields { display: grid; gap: 12px; max-width: 32em; margin-bottom: 20px; }
.fields label { display: grid; gap: 2px; }
.fields label:has([type=checkbox]) { display: flex; gap: 8px; align-items: center; }
.fields button { justify-self: start; }
.callout { margin: 8px 0; padding: 8px 12px; border-left: 4px solid; background: var(--surface); }
.good { color: var(--good); }
.warn { color: var(--warn); }
.bad { color: var(--bad); }
.muted { color: var(--muted); }
`;
