import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { root } from '../../scripts/root.ts';
import type { LessonStepView, LessonView } from '../../src/editor/protocol/index.ts';
import { openPage, releasePage } from './graph-page.ts';
import { laptopPage } from './lesson-fit.ts';
import { findPinningFaults } from './lesson-parts.ts';
import { settleForPicture } from './objects-page.ts';

const read = (file: string) => readFileSync(path.join(root, file), 'utf8');
const manifest = read('lessons/first-app/files/hello-app.yaml').split('\n').slice(1, 26).join('\n');
const step: LessonStepView = {
  id: 'write',
  type: 'do',
  title: 'Write a Deployment',
  body: 'Run two pods of your app.',
  isDone: false,
  questions: [],
  asks: [],
  commands: [],
  needsTerminal: false,
  needsSecondTerminal: false,
  advice: [],
  terms: [],
  files: [],
  checks: [{ id: 'ready', text: 'Two pods are ready', isPassed: false }],
  hints: [],
  hintCount: 1,
  missing: ['Choose an answer.'],
};

/** Checks answers, a long hint and the end of a lesson in each theme. */
export async function checkLessonLook(browser: Browser): Promise<void> {
  for (const theme of ['light', 'dark', 'high-contrast'] as const) {
    const page = await openPage(browser, { ...laptopPage, theme });
    await page.addScriptTag({ content: read('dist/webview/lesson.js') });
    await post(page, { type: 'init', language: 'en', strings: {}, cluster: 'running' });
    for (const [name, check] of Object.entries({
      answers: checkAnswers,
      'held-up': checkHeldUp,
      wrapped: checkWrappedCommands,
      hint: checkHint,
      end: checkEnd,
    })) {
      await check(page);
      await settleForPicture(page, `22-lesson-${name}-${theme}`);
    }
    await releasePage(page);
  }
}

const post = (page: Page, message: object) =>
  page.evaluate(`dispatchEvent(new MessageEvent('message', { data: ${JSON.stringify(message)} }))`);

function show(page: Page, changes: Partial<LessonStepView>, more: Partial<LessonView> = {}): Promise<unknown> {
  const shown = { ...step, ...changes };
  const steps = ['first', shown.id].map((id) => ({
    id,
    title: id,
    isDone: id === 'first' || shown.isDone,
    isOpen: true,
  }));
  return post(page, {
    type: 'lesson',
    lesson: { id: 'a', title: 'Deployments', steps, step: shown, isCleanedUp: false, note: '', ...more },
  });
}

async function checkAnswers(page: Page): Promise<void> {
  const options = ['The kubelet', 'etcd'].map((text) => ({ id: text, text }));
  const questions = options.map(({ id }, index) => ({
    id,
    text: 'Who starts a container?',
    options,
    choice: id,
    reply: { isRight: index === 0, text: 'It runs on a node.' },
  }));
  await show(page, {
    questions,
    asks: [{ id: 'name', text: 'Its name', pattern: '.' }],
    advice: ['The labels differ.'],
  });
  await page.locator('[data-focus=next]').press('Enter');
  await page.locator('.gaps .status-icon').waitFor();
  const countDistinct = (selector: string, value: string) =>
    page.evaluate(`new Set([...document.querySelectorAll('${selector}')].map((node) => ${value})).size`);
  assert.equal(await countDistinct('.option:has(:checked), .advice', 'getComputedStyle(node).borderLeftColor'), 3);
  assert.equal(
    await countDistinct(':is(fieldset, .advice) .status-icon', 'node.innerHTML'),
    3,
    'colour is not the only sign',
  );
  assert.equal(await countDistinct('.option', 'node.offsetHeight'), 1, 'an icon makes no option taller');
  assert.equal(await page.locator('.outcome').count(), 0);
}

async function checkHeldUp(page: Page): Promise<void> {
  const advice = ['The labels differ.'];
  const tinted = `[...document.querySelectorAll('.advice, .caption, .gaps > *')]
    .filter((box) => getComputedStyle(box).boxShadow !== 'none' || getComputedStyle(box).borderLeftWidth !== '0px').length`;
  for (const changes of [
    { id: 'gaps', checks: [] },
    { id: 'checks' },
    { id: 'advice', advice, missing: [...step.missing, ...advice], body: 'A long text.\n\n'.repeat(30) },
  ]) {
    await show(page, changes);
    await page.locator('.note').scrollIntoViewIfNeeded();
    await page.locator('[data-focus=next]').press('Enter');
    await page.locator('.gaps .status-icon').waitFor();
    assert.equal(await page.evaluate(tinted), 1, changes.id);
  }
  assert.deepEqual(await page.locator('.gaps li:not(.sr-only)').allInnerTexts(), step.missing);
  assert.deepEqual(await page.evaluate(`(${findPinningFaults})()`), []);
}

async function checkWrappedCommands(page: Page): Promise<void> {
  const run =
    'kubectl create configmap settings --from-literal=COLOUR=blue --from-literal=GREETING=hello --dry-run=client';
  const block = `${run}\n\nkubectl get pods\nkubectl get nodes`;
  const hints = [
    `To see what the cluster has now, run \`kubectl get configmap settings -o yaml\`.`,
    `\`${run}\``,
    `~~~\n${block}\n~~~`,
  ];
  await show(page, { id: 'wrapped', commands: [{ run, hasButton: true }], hints });
  const all = (selector: string, value: string) =>
    page.evaluate(`[...document.querySelectorAll('${selector}')].map((node) => ${value})`);
  assert.deepEqual(await all('.hint p code', 'node.getClientRects().length'), [1, 1]);
  const isMarked = 'getComputedStyle(node, "::after").content.includes("↳")';
  assert.deepEqual(await all('.command code, .code-line:first-child', isMarked), [true, true]);
  const copied = '(getSelection().selectAllChildren(node), getSelection().toString().trim())';
  assert.deepEqual(await all('.hint pre, .command code', copied), [run, block]);
  await page.evaluate('getSelection().empty()');
}

async function checkHint(page: Page): Promise<void> {
  await show(page, { id: 'hint' });
  await page.locator('[data-focus=hint]').click();
  await show(page, { id: 'hint', hints: [`~~~~yaml\n${manifest}\n~~~~\n\n\`kubectl apply -f web.yaml\``] });
  assert.equal(await page.locator('.hint pre').innerText(), manifest);
  assert.deepEqual((await page.locator('.hint .key').allTextContents()).slice(0, 2), ['apiVersion', 'kind']);
  const fits = 'document.querySelector(".hint").offsetHeight <= document.querySelector("main").clientHeight';
  assert.ok(await page.evaluate(fits), '25 lines and their command can be seen at once');
}

async function checkEnd(page: Page): Promise<void> {
  const summary = {
    definition: 'A Deployment keeps pods running.',
    atWork: 'Most apps have one.',
    file: { name: 'web.yaml', content: manifest },
    commands: [],
    page: undefined,
  };
  const finish = (isLast: boolean) => {
    const lessons = [true, true, isLast].map((isDone) => ({ title: '', isDone }));
    const chapter = { title: 'Basics', lessons, nextTitle: isLast ? 'Storage' : undefined };
    return show(page, { id: 'end', isDone: true }, { summary, chapter, nextLesson: { id: 'b', title: 'Volumes' } });
  };
  const resultAndButtons = () => page.locator('.outcome :is(h2, p), .button:not([data-focus=back])').allTextContents();
  await finish(false);
  await page.getByRole('button', { name: 'Show summary' }).click();
  assert.deepEqual(await resultAndButtons(), [
    'Lesson complete',
    'Basics · 2 of 3 lessons done',
    'Next lesson · Volumes',
  ]);
  await finish(true);
  assert.deepEqual(await resultAndButtons(), [
    'Chapter complete',
    'Basics · 3 of 3 lessons done',
    'Next chapter · Storage',
  ]);
  const branch = { nextLesson: { id: 'b', title: 'Volumes' }, nextCoreLesson: { id: 'c', title: 'Ingress' } };
  await show(page, { id: 'end', isDone: true }, branch);
  assert.deepEqual(await page.locator('.primary[data-focus="next"], .off-core').allTextContents(), [
    'Next lesson · Volumes',
    'Next on the core path · Ingress',
  ]);
}
