import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { root } from '../../scripts/root.ts';
import { graphBatchMax, type GraphHostMessage } from '../../src/editor/protocol/index.ts';
import { openPage, watchProcessor } from './graph-page.ts';
import { graphScenes } from './graph-scenes.ts';

/** Where the time until the first picture goes, in ms. */
export interface FirstPicture {
  /** From the start of the panel's script to the picture on the screen. */
  readonly total: number;
  /** Until the script has run. */
  readonly script: number;
  /** Until all objects have arrived. */
  readonly objects: number;
  /** Of the whole, what the page's thread has worked. Other programs on the machine hardly change it. */
  readonly processor: number;
  /** The same for a new page that gets the finished picture as HTML, and runs no script. */
  readonly floor: number;
}

/**
 * Opens the panel and sends a scene, as the extension does. The messages wait in the page, so that only the panel is
 * measured.
 */
export async function measureFirstPicture(browser: Browser, scene: string): Promise<FirstPicture> {
  const page = await openPage(browser, { width: 1200, height: 800 });
  const { items, more = [] } = graphScenes[scene]?.() ?? { items: [] };
  const messages: GraphHostMessage[] = [{ type: 'init', language: 'en', strings: {}, cluster: 'running' }];
  for (let at = 0; at < items.length; at += graphBatchMax)
    messages.push({
      type: 'objects',
      reset: at === 0,
      upserted: items.slice(at, at + graphBatchMax),
      deleted: [],
      more: at + graphBatchMax < items.length,
    });
  const source = readFileSync(path.join(root, 'dist', 'webview', 'graph.js'), 'utf8');
  const processorMs = await watchProcessor(page);
  const before = await processorMs();
  const times = (await page.evaluate(
    `(async ({ source, messages }) => {
      await new Promise((resolve) => setTimeout(resolve)); // what follows is not part of the test's own command
      const start = performance.now();
      const script = document.createElement('script');
      script.textContent = source;
      document.head.append(script);
      const ran = performance.now();
      for (const message of messages) {
        postMessage(message, '*');
        await new Promise((resolve) => addEventListener('message', resolve, { once: true }));
      }
      const sent = performance.now();
      while (document.querySelector('.row') === null) await new Promise(requestAnimationFrame);
      // A message that is sent in a frame arrives after its picture.
      await new Promise((resolve) => requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = resolve;
        port2.postMessage(0);
      }));
      return { script: ran - start, objects: sent - start, total: performance.now() - start };
    })(${JSON.stringify({ source, messages: [...messages.slice(0, 1), ...more, ...messages.slice(1)].map((message) => JSON.stringify(message)) })})`,
  )) as Omit<FirstPicture, 'processor' | 'floor'>;
  const processor = (await processorMs()) - before;
  const html = await page.evaluate<string>(`'<style>' + [...document.styleSheets, ...document.adoptedStyleSheets]
    .flatMap((sheet) => [...sheet.cssRules].map((rule) => rule.cssText)).join('') + '</style>' + document.body.innerHTML`);
  await page.context().close();
  return { ...times, processor, floor: await measureFinished(browser, html) };
}

async function measureFinished(browser: Browser, html: string): Promise<number> {
  const page = await openPage(browser, { width: 1200, height: 800 });
  const processorMs = await watchProcessor(page);
  const before = await processorMs();
  await page.evaluate(`new Promise((resolve) => setTimeout(() => {
    document.body.innerHTML = ${JSON.stringify(html)};
    requestAnimationFrame(() => setTimeout(resolve));
  }))`);
  const after = await processorMs();
  await page.context().close();
  return after - before;
}
