// @module-tag browser-only
import type { Page } from 'playwright-core';
import { beforeAll } from 'vitest';
import { launchChromium } from '../../scripts/browser.ts';
import type { WebWorker } from '../../src/platform/browser/bundles.ts';
import { buildNodeWorker, describeNodeWorker } from '../editor/web/node-worker-contract.ts';

/** The page only holds the Workers. The lab runs in this process, beside the one that runs the real Node.js. */
interface Holder {
  start(id: number): void;
  workers: WebWorker[];
}

const holderPage = `<script>
  var workers = [];
  function start(id) {
    workers[id] = new Worker('node-worker.js', { type: 'module' });
    workers[id].onmessage = ({ data }) => toLab(id, data);
    workers[id].onerror = ({ message }) => toLab(id, undefined, message);
  }
</script>`;

const workers: WebWorker[] = [];
let page: Page;

beforeAll(async () => {
  const [browser, script] = await Promise.all([launchChromium(), buildNodeWorker()]);
  page = await browser.newPage();
  await page.route('**/*', (route) =>
    route.request().url().endsWith('.js')
      ? route.fulfill({ contentType: 'text/javascript', body: script })
      : route.fulfill({ contentType: 'text/html', body: holderPage }),
  );
  await page.exposeFunction('toLab', (id: number, data: unknown, message: string) => {
    if (data === undefined) workers[id]?.onerror?.({ message, preventDefault() {} });
    else workers[id]?.onmessage?.({ data });
  });
  await page.goto('https://drydock.test/');
  return () => browser.close();
});

describeNodeWorker(() => {
  const id = workers.length;
  let sent = page.evaluate((own) => (globalThis as unknown as Holder).start(own), id);
  const send = (message: unknown) => {
    const deliver = (given: { id: number; message: unknown }) => {
      const worker = (globalThis as unknown as Holder).workers[given.id];
      if (given.message === undefined) worker?.terminate();
      else worker?.postMessage(given.message);
    };
    sent = sent.then(() => page.evaluate(deliver, { id, message })).catch(() => undefined); // the browser has closed
  };
  const worker: WebWorker = { onmessage: null, onerror: null, postMessage: send, terminate: () => send(undefined) };
  workers.push(worker);
  return worker;
}, 'browser');
