import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { root } from '../../scripts/root.ts';
import type { LessonHostMessage, LessonStepView } from '../../src/editor/protocol/index.ts';

/** The space that a lesson has in a window of 1440 × 900 with the graph beside it and a terminal below. */
const viewport = { width: 530, height: 480 };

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
  checks: [{ id: 'ready', text: 'The pod is ready for requests', isPassed: false }],
  hints: [],
  hintCount: 2,
  missing: ['Choose an answer.'],
};
const result = 'You did not start a container yourself. You asked for a pod, and the cluster chose a node for it.';

/** What the learner did brings its answer into sight. What the cluster did waits until the learner presses Next. */
export async function checkLessonBehaviour(browser: Browser, picture: string): Promise<void> {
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
    const text = await page.locator('.result').boundingBox();
    const footer = await page.locator('footer').boundingBox();
    return text !== null && footer !== null && text.y + text.height <= footer.y;
  };
  const sent = async () => (await page.evaluate('sent.map(({ type }) => type)')) as readonly string[];
  await post({ type: 'init', language: 'en', strings: {}, cluster: 'running' });

  await show(step);
  await show({ ...step, isDone: true, result, missing: [] });
  await page.locator('.result').waitFor();
  assert.equal(await isInSight(), false, 'the page must not scroll by itself');
  await page.locator('[data-focus=next]').click();
  assert.equal(await isInSight(), true, 'the first press of Next leads to the result');
  assert.equal((await sent()).includes('next'), false);
  await page.screenshot({ path: picture });
  await page.locator('[data-focus=next]').click();
  assert.equal((await sent()).includes('next'), true);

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
  assert.equal(await page.locator('[data-focus=next]').count(), 1, 'no id of a lesson is the focus key of a button');

  await show({ ...step, id: 'ask', asks: [{ id: 'word', text: 'Your word', pattern: '^(?:[a-z]{5,20})$' }] });
  const field = page.getByRole('textbox', { name: 'Your word', exact: true });
  const refusal = async () => [await page.getByRole('alert').textContent(), await field.getAttribute('aria-invalid')];
  await field.fill('Hello');
  await page.locator('[aria-invalid=true]').waitFor();
  assert.deepEqual(await refusal(), ['This value does not fit. See above what is asked for.', 'true']);
  await field.fill('hello ');
  await field.blur();
  assert.deepEqual(await refusal(), ['', 'false'], 'spaces around a value do not count');

  const svg = `<svg xmlns="http://www.w3.org/2000/svg" onload="x"><script>x</script><image href="https://example.org"/><text lang="ko">파드</text><text lang="en" class="quiet" style="color:red">Pod</text></svg>`;
  await show({ ...step, id: 'picture', picture: { svg, description: 'A pod' } });
  const drawn = await page.getByRole('img', { name: 'A pod' }).innerHTML();
  assert.equal(
    drawn,
    '<svg><text class="quiet">Pod</text></svg>',
    'a picture has only shapes, and words of one language',
  );

  const steps = ['first', 'last'].map((id) => ({ id, title: id, isDone: true, isOpen: true }));
  const nextLesson = { id: 'b', title: 'A lesson whose title needs a line of its own in the footer' };
  const last = { ...step, id: 'last', isDone: true, result, missing: [] };
  await post({
    type: 'lesson',
    lesson: { id: 'a', title: 'A lesson', steps, step: last, nextLesson, isCleanedUp: false, note: '' },
  });
  await assertSteadyFooter(page);
  await page.context().close();
}

/** The result just fits above a footer of one line, but then the button's longer text needs a second one. */
async function assertSteadyFooter(page: Page): Promise<void> {
  await page.locator('[data-focus=clean]').waitFor();
  await page.evaluate('document.querySelector("h1").scrollIntoView({ block: "end" })');
  const text = await page.locator('.result').boundingBox();
  await page.setViewportSize({ ...viewport, height: Math.ceil((text?.y ?? 0) + (text?.height ?? 0)) + 65 });
  const heights = await page.evaluate(`(async () => {
    const heights = [];
    while (heights.length < 10) {
      await new Promise(requestAnimationFrame);
      heights.push(document.querySelector('footer').offsetHeight);
    }
    return new Set(heights.slice(4)).size;
  })()`);
  assert.equal(heights, 1, 'the footer does not flicker');
}
