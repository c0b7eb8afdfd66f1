import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { root } from '../../scripts/root.ts';
import type { LessonHostMessage, LessonStepView } from '../../src/editor/protocol/index.ts';
import { isTextInView } from './lesson-parts.ts';
import { settleForPicture } from './objects-page.ts';

/** So low that a result is out of sight. */
const viewport = { width: 530, height: 420 };

const step: LessonStepView = {
  id: 'run',
  type: 'do',
  title: 'Run the app',
  body: 'The image `luksa/kubia` contains this program. It answers everybody with its name.\n\nRun the image: type these commands in the terminal. The first one makes a pod, and the second one shows it.',
  isDone: false,
  questions: [
    { id: '', text: 'Who made the container?', options: ['I', 'A node'].map((text) => ({ id: text, text })) },
  ],
  asks: [],
  commands: ['kubectl run kubia --image=luksa/kubia --port=8080', 'kubectl get pods'].map((run) => ({
    run,
    hasButton: true,
  })),
  needsTerminal: true,
  needsSecondTerminal: false,
  advice: [],
  terms: [],
  files: [],
  checks: [{ id: 'ready', text: 'The `pod` is [ready](term:ready) for requests', isPassed: false }],
  hints: [],
  hintCount: 2,
  missing: ['Choose an answer.'],
};
const result = 'You did not start a container yourself. You asked for a pod, and the cluster chose a node for it.';

/** What the learner did brings its answer into sight. What the cluster did waits until the learner presses Next. */
export async function checkLessonBehaviour(browser: Browser): Promise<void> {
  const page = await (await browser.newContext({ viewport })).newPage();
  await page.setContent('<!DOCTYPE html><html><body class="vscode-light"></body></html>');
  await page.evaluate(
    'globalThis.sent = []; globalThis.acquireVsCodeApi = () => ({ postMessage: (m) => sent.push(m) })',
  );
  await page.addScriptTag({ content: readFileSync(path.join(root, 'dist', 'webview', 'lesson.js'), 'utf8') });
  const post = (message: LessonHostMessage) => page.evaluate(`postMessage(${JSON.stringify(message)}, '*')`);
  const show = (shown: LessonStepView) => {
    const steps = [shown.id, 'last'].map((id) => ({ id, title: id, isDone: false, isOpen: true }));
    return post({
      type: 'lesson',
      lesson: { id: 'a', title: 'A lesson', steps, step: shown, isCleanedUp: false, note: '' },
    });
  };
  const isInSight = async () => {
    return page.evaluate(`(${isTextInView})(document.querySelector('.result'))`);
  };
  const sent = async () => (await page.evaluate('sent.map(({ type }) => type)')) as readonly string[];
  await post({ type: 'init', language: 'en', strings: {}, cluster: 'running' });

  await show(step);
  await page.locator('h1:focus').waitFor();
  await show({ ...step, isDone: true, result, missing: [] });
  await page.locator('.result').waitFor();
  assert.equal(await isInSight(), false, 'the page must not scroll by itself');
  await page.locator('[data-focus=next]').click();
  assert.equal(await isInSight(), true, 'the first press of Next leads to the result');
  assert.equal((await sent()).includes('next'), false);
  await settleForPicture(page, '21-lesson-result');
  await page.locator('[data-focus=next]').dblclick();
  assert.equal((await sent()).filter((type) => type === 'next').length, 1, 'a double click counts once');

  await show({ ...step, id: 'answer' });
  await page.locator('.option', { hasText: 'A node' }).click();
  await show({ ...step, id: 'answer', isDone: true, result, missing: [] });
  await page.locator('.result').waitFor();
  assert.equal(await isInSight(), true, 'the answer to the learner comes into sight');

  const question = { id: '', text: 'Which name?', options: [{ id: 'next', text: 'web-3' }] };
  await show({ ...step, id: 'next', questions: [question] });
  await page.getByRole('radio', { name: 'web-3' }).press('Space');
  await show({ ...step, id: 'next', questions: [{ ...question, choice: 'next', reply: { isRight: true, text: '' } }] });
  await page.locator('.reply').waitFor();
  assert.equal(await page.locator('.option :focus').count(), 1, 'the chosen option keeps the focus');
  assert.equal(
    await page.locator('[data-focus=next], [data-focus=lead]').count(),
    1,
    'no id of a lesson is the focus key of a button',
  );

  await show({ ...step, id: 'ask', asks: [{ id: 'word', text: 'Your word', pattern: '^(?:[a-z]{5,20})$' }] });
  const field = page.getByRole('textbox', { name: 'Your word', exact: true });
  const refusal = async () => [await page.getByRole('alert').textContent(), await field.getAttribute('aria-invalid')];
  await field.fill('Hello');
  await page.locator('[aria-invalid=true]').waitFor();
  await field.fill('');
  await field.fill('일기');
  await field.press('Enter');
  assert.deepEqual(await refusal(), ['This value is not valid. See the instructions above. Your word', 'true']);
  await field.fill('hello ');
  await field.blur();
  assert.deepEqual(await refusal(), ['', 'false'], 'spaces around a value do not count');
  await field.click();
  await page.keyboard.type('hello');
  assert.equal(await field.inputValue(), 'hello', 'typing replaces a value that the box already has');

  const svg = `<svg xmlns="http://www.w3.org/2000/svg" onload="x"><script>x</script><image href="https://example.org"/><text lang="ko">파드</text><text lang="en" class="quiet" style="color:red">Pod</text></svg>`;
  await show({
    ...step,
    id: 'picture',
    picture: { path: 'a.svg', frames: [{ svg, caption: '' }], description: 'A pod' },
  });
  const drawn = await page.getByRole('img', { name: 'A pod' }).innerHTML();
  assert.equal(
    drawn,
    '<svg><text class="quiet">Pod</text></svg>',
    'a picture has only shapes, and words of one language',
  );

  await assertFields(page, show);
  await assertKeysAndWrapping(page, show);
  await page.context().close();
}

/** True if the middle of the element is in view, and nothing covers it. */
const isUncovered = (page: Page, selector: string): Promise<boolean> =>
  page.locator(selector).evaluate((node) => {
    const { x, y, width, height } = node.getBoundingClientRect();
    return node.contains(node.ownerDocument.elementFromPoint(x + width / 2, y + height / 2));
  });

async function assertFields(page: Page, show: (shown: LessonStepView) => Promise<unknown>): Promise<void> {
  const answer = { id: 'name', text: 'Its name', isPassed: false, answer: '' };
  const long = { ...step, id: 'typed', body: `${step.body}\n\n`.repeat(9), checks: [...step.checks, answer] };
  await page.setViewportSize({ ...viewport, height: 590 });
  await show(long);
  const field = page.locator('.checks input');
  await field.pressSequentially('kub');
  const box = await field.boundingBox();
  await page.evaluate('document.querySelector("main").scrollTop = 99');
  assert.deepEqual(await field.boundingBox(), box, 'the checklist is pinned');
  await show({
    ...long,
    checks: long.checks.map((check) => ({ ...check, isPassed: check !== answer, missing: 'No.' })),
  });
  await page.locator('[aria-live]', { hasText: 'The pod is ready for requests' }).waitFor({ state: 'attached' });
  await page.keyboard.type('ia');
  assert.equal(await field.inputValue(), 'kubia', 'a field keeps its text and the focus when the cluster changes');
  assert.equal(await page.evaluate('document.querySelector("main").scrollTop'), 99);

  await show({ ...long, advice: [result.repeat(4)] });
  await page.locator('.advice').waitFor();
  assert.equal(await isUncovered(page, '.checks input'), true, 'a long warning does not push the box away');
  assert.equal(await isUncovered(page, '.advice .status-icon'), true);
  await field.blur();
  await show({ ...long, advice: [result.repeat(4), 'The newest.'] });
  await page.getByText('The newest.').waitFor();
  assert.equal(await isUncovered(page, '.advice:last-child'), true, 'a new warning comes before an old one');
  await page.getByRole('button', { name: 'Show all' }).press('Enter');
  assert.equal(await isUncovered(page, '.advice:focus'), true);
  assert.equal(await isUncovered(page, '.checks input'), true);

  const explain = { ...step, id: 'explain', sentence: { text: '.', isTooShort: true } };
  await show(explain);
  await page.locator('h1:focus').waitFor();
  assert.equal(await page.locator('#more-words').textContent(), '');
  await page.getByRole('button', { name: 'Compare with an answer' }).click();
  await page.getByText('That is a little short.').waitFor();
  await show({ ...explain, sentence: { text: 'A node runs it.', isTooShort: false, other: 'The kubelet does.' } });
  await page.locator('.result:focus').waitFor();
}

async function assertKeysAndWrapping(page: Page, show: (shown: LessonStepView) => Promise<unknown>): Promise<void> {
  await show({ ...step, id: 'keys', title: 'Keys', body: '`--all-namespaces` or '.repeat(20) });
  await page.locator('h1', { hasText: 'Keys' }).waitFor();
  const isTorn = '[...document.querySelectorAll("p code")].some((code) => code.offsetHeight > 25)';
  assert.equal(await page.evaluate(isTorn), false, 'no line breaks inside a flag');
  await page.evaluate('sent.length = 0');
  await page.getByRole('radio').first().focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowUp', 'Enter']) await page.keyboard.press(key);
  assert.deepEqual(await page.evaluate('sent'), [
    { type: 'choose', question: '', option: 'A node', from: { lessonId: 'a', stepId: 'keys' } },
  ]);
}
