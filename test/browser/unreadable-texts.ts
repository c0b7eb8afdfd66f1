import type { Page } from 'playwright-core';

/**
 * The texts of the graph's panel that are cut or covered, as the browser has drawn them. A text may be left out as a
 * whole, and may be scrolled past an edge. It may not be half under the nodes' heads.
 */
export function findUnreadableTexts(page: Pick<Page, 'evaluate'>): Promise<readonly string[]> {
  return page.evaluate(`(() => {
    const roundingPx = 1;
    // The box of a line of text is higher than its letters.
    const leadingPx = 3;
    // As in pvc-55ae8fd9…
    const shortHash = /[0-9a-f]{7}…/;
    const overlap = (a, b, from, to) => Math.min(a[to], b[to]) - Math.max(a[from], b[from]);
    const meet = (a, b) => overlap(a, b, 'left', 'right') > roundingPx && overlap(a, b, 'top', 'bottom') > roundingPx;
    const isShown = (node) => node.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    const found = new Set();

    const texts = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement: parent, data } = walker.currentNode;
      if (data.trim() === '' || parent.closest('.sr-only, .spoken, .gone, title, select') || !isShown(parent)) continue;
      const range = document.createRange();
      range.selectNode(walker.currentNode);
      const badge = parent.closest('.hop-mark, .number');
      const boxes = badge ? [badge.getBoundingClientRect()] : range.getClientRects();
      const inset = badge ? 0 : leadingPx;
      for (const { left, right, top, bottom } of boxes)
        texts.push({ parent, range, name: '“' + data.trim() + '”', left, right, top: top + inset, bottom: bottom - inset });
    }

    const heads = document.querySelector('.heads')?.getBoundingClientRect();
    const inSight = texts.filter((text) => {
      let isCut = text.parent.closest('svg') !== null && text.name.endsWith('…”') && !shortHash.test(text.name);
      for (let node = text.parent; node !== null; node = node.parentElement) {
        const { overflowX, overflowY, display } = getComputedStyle(node);
        if (overflowX === 'visible' || display === 'inline') continue;
        const clip = node.getBoundingClientRect();
        if (overflow(text, clip, 'top', 'bottom') >= text.bottom - text.top - roundingPx) return false;
        if (overflowX === 'hidden' && overflow(text, clip, 'left', 'right') > 0.1) isCut = true;
        if (overflowY === 'hidden' && overflow(text, clip, 'top', 'bottom') > roundingPx) isCut = true;
        text.top = Math.max(text.top, clip.top);
        text.bottom = Math.min(text.bottom, clip.bottom);
        text.left = Math.max(text.left, clip.left);
        text.right = Math.min(text.right, clip.right);
      }
      if (text.parent.closest('.rows') && text.top < heads.bottom - roundingPx) {
        const isAbove = text.parent.closest('.hop-mark') !== null;
        if (!isAbove && text.bottom <= heads.bottom + roundingPx) return false;
        found.add(text.name + ' meets the heads of the nodes');
      }
      // The tab Docker shortens the user's own commands, which can have any length.
      if (isCut && !text.parent.closest('.dk-cut')) found.add(text.name + ' is cut');
      return true;
    });

    for (const [at, text] of inSight.entries())
      for (const other of inSight.slice(0, at))
        if (text.range !== other.range && meet(text, other)) found.add(text.name + ' covers ' + other.name);
    return [...found];

    function overflow(inner, outer, from, to) {
      return inner[to] - inner[from] - overlap(inner, outer, from, to);
    }
  })()`);
}
