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

/**
 * Runs in a lesson's page, and resolves with what breaks its rules. The blocks of a step follow each other and cover
 * nothing. Warnings, checks and buttons are in view. The main button brings the task, its commands and boxes, and the
 * first question into view. At the moment `opening` it presses that button, and then scrolls back.
 */
export const findHiddenParts = `async (moment) => {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const isHidden = (node) => (${visibleShare})(node) < 1;
  const staying = {
    'a warning': all('.advice, .notice:not(:empty)'),
    'a check': all('.checks li'),
    'the diagram': moment === 'opening' && innerWidth >= 1000 ? all('.reading figure').slice(0, 1) : [],
    'a button': all('body > footer button'),
  };
  const found = Object.keys(staying).filter((name) => staying[name].some(isHidden)).map((name) => name + ' is out of view');

  const blocks = all('main > div > *').map((node) => node.getBoundingClientRect()).filter(({ height }) => height > 0);
  if (blocks.some(({ top }, at) => at > 0 && top < blocks[at - 1].bottom - 1)) found.push('the step is not one column');
  if (moment !== 'opening') return found;

  const [main] = all('main');
  const scrollTop = main.scrollTop;
  const pressesMax = 5;
  let unseen = [...all('.task, .command, .ask'), ...all('.sentence, fieldset').slice(0, 1)].filter(isHidden);
  for (let press = 0; press < pressesMax && unseen.length > 0; press++) {
    all('[data-focus=lead]')[0]?.click();
    await null; // Preact draws again after it has measured
    unseen = unseen.filter(isHidden);
  }
  main.scrollTop = scrollTop;
  return [...found, ...unseen.map((node) => 'the main button does not lead to the ' + (node.className || 'question'))];
}`;
