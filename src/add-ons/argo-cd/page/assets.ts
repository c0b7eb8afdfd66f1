/** The rules that these pages add to the shared stylesheet. */
export const styles: string = `
table { width: 100%; margin-top: 12px; }
td, dd, .callout { overflow-wrap: anywhere; }
th, .state { white-space: nowrap; }
th[scope=row] { font-weight: 400; }
.state { font-weight: 600; }
.depth-1 { padding-left: 16px; }
.depth-2 { padding-left: 36px; }
.depth-1::before, .depth-2::before { content: "└ " / ""; color: var(--muted); }
dl { display: grid; grid-template-columns: max-content 1fr; gap: 4px 20px; }
dt { color: var(--muted); }
dd { margin: 0; }
a.button { padding: 4px 10px; border: 1px solid var(--edge); border-radius: 4px; background: var(--surface); color: inherit; text-decoration: none; }
.columns { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(22em, 100%), 1fr)); gap: 0 16px; }
fieldset.fields { align-content: start; margin: 0 0 16px; padding: 12px 16px; border: 1px solid var(--line); }
legend { font-weight: 600; }
textarea { display: block; width: 100%; margin: 4px 0 12px; }
`;

/** Runs in the browser. It keeps the element #live up to date while the tab is visible and no text is selected. */
export const liveScript: string = `
async function update() {
  if (document.hidden || !getSelection().isCollapsed) return;
  const response = await fetch(location.href);
  const next = new DOMParser().parseFromString(await response.text(), 'text/html').getElementById('live');
  if (response.redirected || response.status === 404) return location.reload();
  const shown = document.getElementById('live');
  document.getElementById('stale').hidden = next !== null;
  if (next === null || next.isEqualNode(shown)) return;
  const focused = shown.contains(document.activeElement) && document.activeElement.href;
  shown.replaceWith(next);
  [...next.querySelectorAll('a')].find((link) => link.href === focused)?.focus({ preventScroll: true });
}
function wait() {
  setTimeout(() => update().catch(() => (document.getElementById('stale').hidden = false)).finally(wait), 2000);
}
wait();
`;
