/** Runs in a page. The share of an element's height or width, whichever is less, that no scroller or window edge cuts off. */
export const visibleShare = `(node) => {
  const box = node.getBoundingClientRect();
  const clips = [box, new DOMRect(0, 0, innerWidth, innerHeight)];
  for (let parent = node.parentElement; parent !== document.body; parent = parent.parentElement)
    if (getComputedStyle(parent).overflow !== 'visible') clips.push(parent.getBoundingClientRect());
  const span = (from, to) => Math.min(...clips.map((clip) => clip[to])) - Math.max(...clips.map((clip) => clip[from]));
  const roundingPx = 2;
  if (box.width === 0 || box.height === 0) return 0;
  return Math.min((span('top', 'bottom') + roundingPx) / box.height, (span('left', 'right') + roundingPx) / box.width);
}`;

/** Runs in a lesson's page. The y at which the rows that stick to the bottom begin, or else the scroller ends. */
const pinnedTop = `() => Math.min(
  document.querySelector('main').getBoundingClientRect().bottom,
  ...[...document.querySelectorAll('[data-pin]')]
    .filter((row) => row.offsetHeight > 0 && getComputedStyle(row).position === 'sticky')
    .map((row) => row.getBoundingClientRect().top),
)`;

/** Runs in a lesson's page. True if a part of the step's text is whole, and no pinned row covers it. */
export const isTextInView = `(node) => (${visibleShare})(node) >= 1 && node.getBoundingClientRect().bottom <= (${pinnedTop})() + 2`;

/** Runs in a lesson's page, and resolves with what is wrong with its header, pinned rows and buttons. */
export const findPinningFaults = `async () => {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const [main] = all('main');
  const isOnTop = (node, y) => node.contains(document.elementFromPoint(node.getBoundingClientRect().left + 9, y));
  const begins = (node) => isOnTop(node, node.getBoundingClientRect().top + 12);
  const isWhole = (node) => begins(node) && isOnTop(node, node.getBoundingClientRect().bottom - 3);
  const isOneRow = (selector) => new Set(all(selector).map((node) => Math.round(node.getBoundingClientRect().top))).size <= 1;
  const isCut = (node) => node.scrollWidth > node.clientWidth;
  const found = [];

  // A long text makes each pinned row stick.
  const scrollTop = main.scrollTop;
  main.firstElementChild.style.paddingTop = '2000px';
  main.scrollTop = 0;
  main.dispatchEvent(new Event('scroll'));
  await null; // Preact draws again after it has measured
  const textPx = (${pinnedTop})() - main.getBoundingClientRect().top;
  if (innerHeight - textPx > innerHeight / 3 + 1) found.push('more than a third is pinned');
  if (!isOneRow('body > footer button') || all('.slots .button').some((button) => button.offsetHeight > 30))
    found.push('the buttons are not one row');
  if (all('.slots:not(.at-end) .button, .caption .reason').some(isCut)) found.push('a label is cut');
  if (!isOneRow('.bar li, .exam-tasks li') || all('header, .facts').some(isCut)) found.push('the bar of steps is not one row');

  const warnings = all('.advice, .warnings .notice:not(:empty)');
  const urgent = warnings.length > 0 ? warnings : all('.checks .waiting').slice(0, 1);
  if (urgent.length > 0 && !urgent.some(begins)) found.push('neither a warning nor the open goal is pinned');
  if (!all('.count').every(begins)) found.push('a tick would not be noticed');
  for (const next of all('footer [aria-disabled=true]')) {
    if (!document.getElementById(next.getAttribute('aria-describedby'))?.textContent) found.push('Next has no description');
    const reasons = [...all('.reason:not(:empty), .gaps [data-pin]'), ...warnings];
    if (!reasons.some(begins)) found.push('Next does not say why it is disabled');
  }

  const focused = document.activeElement;
  const rows = [...warnings, ...all('.checks li, .outcome, .branch')];
  const unseen = rows.filter((row) => !isWhole(row));
  if (unseen.length > 0) all('[data-focus=more]').find(begins)?.click();
  if (!unseen.slice(0, 1).every(isWhole) && !rows.some((row) => row.contains(document.activeElement) && isWhole(row)))
    found.push('no button leads to the rows that are not pinned');
  main.firstElementChild.style.paddingTop = '';
  focused.focus({ preventScroll: true });
  main.scrollTop = scrollTop;
  main.dispatchEvent(new Event('scroll'));
  await null;
  return found;
}`;

/**
 * Runs in a lesson's page, and resolves with what breaks its rules. The blocks of a step follow each other and cover
 * nothing. The buttons are in view. The main button brings the task, its commands and boxes, and the first question
 * into view. At the moment `opening` it presses that button, and then scrolls back.
 */
export const findHiddenParts = `async (moment) => {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const isHidden = (node) => node.closest('main') ? !(${isTextInView})(node) : (${visibleShare})(node) < 1;
  const staying = {
    'the diagram': moment === 'opening' && innerWidth >= 1000 ? all('.reading figure').slice(0, 1) : [],
    'a button': all('body > footer button'),
  };
  const found = Object.keys(staying).filter((name) => staying[name].some(isHidden)).map((name) => name + ' is out of view');

  const blocks = all('main > :first-child > *').map((node) => node.getBoundingClientRect()).filter(({ height }) => height > 0);
  if (blocks.some(({ top }, at) => at > 0 && top < blocks[at - 1].bottom - 1)) found.push('the step is not one column');
  if (moment !== 'opening') return found;

  const [main] = all('main');
  const scrollTop = main.scrollTop;
  const pressesMax = 6;
  let unseen = [...all('.task, .command, .ask'), ...all('.sentence, fieldset').slice(0, 1)].filter(isHidden);
  for (let press = 0; press < pressesMax && unseen.length > 0; press++) {
    all('[data-focus=lead]')[0]?.click();
    await null; // Preact draws again after it has measured
    unseen = unseen.filter(isHidden);
  }
  main.scrollTop = scrollTop;
  return [...found, ...unseen.map((node) => 'the main button does not lead to the ' + (node.className || 'question'))];
}`;
