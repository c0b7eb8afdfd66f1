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
 * Runs in a lesson's page, and says which of its parts are not wholly in view. At the moment `end` an answer may have
 * brought the result into sight, so the task and its inputs may have left at the top.
 */
export const findHiddenParts = `(moment) => {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const isCovered = (node) => node.matches('main *:not(.work *, .beside *)') && all('.work:not(:empty)').some(
    (work) => node.getBoundingClientRect().bottom > work.getBoundingClientRect().top + 1);
  const isPassed = (node) => moment === 'end' && node.getBoundingClientRect().top < all('main')[0].offsetTop;
  const isHidden = (node) => !isPassed(node) && ((${visibleShare})(node) < 1 || isCovered(node));
  const lastParagraph = moment === 'opening' ? all('main > div:not(.reading) > :is(p, ul, ol, pre, table):not(.work ~ *)').slice(-1) : [];
  const parts = {
    'the task': all('.task').length > 0 ? all('.task') : lastParagraph,
    'a command': all('.command'),
    'a box': all('.field, .answer'),
    'a question': all('.option, legend:not(.sr-only)'),
    'a warning': all('.advice, .notice:not(:empty)'),
    'a check': all('.checks li'),
    'the last hint': moment === 'hints' ? all('.hint h2').slice(-1) : [],
    'the diagram': moment === 'opening' && innerWidth >= 1000 ? all('.reading figure').slice(0, 1) : [],
    'a button': all('body > footer button'),
  };
  return Object.keys(parts).filter((name) => parts[name].some(isHidden)).map((name) => name + ' is out of view');
}`;

/** These have a box, several commands and three checks. The last options of their question are behind “More below”. */
export const crowdedSteps = ['rbac/account', 'kube-proxy/stopped', 'gitops/pipeline'];
export const hiddenQuestion = 'a question is out of view';
