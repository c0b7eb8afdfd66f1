// @module-tag browser-only
import { build } from 'esbuild';
import type { Browser, Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { launchChromium } from '../../scripts/browser.ts';
import { browserOptions } from '../../scripts/site/browser-build.ts';
import type { WebWorker } from '../../src/platform/browser/bundles.ts';
import { buildNodeWorker, describeNodeWorker } from '../editor/web/node-worker-contract.ts';
import { runInWorker } from '../support/site/run-in-worker.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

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
let browser: Browser;
let page: Page;

beforeAll(async () => {
  const script = await buildNodeWorker();
  browser = await launchChromium();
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

it('bundles find each other in a browser, and jq streams without shared memory', async () => {
  const folder = temporaryFolder();
  const entryPoints = { threads: 'test/support/site/threads.ts', jq: 'src/lab/jq/jq-worker.ts' };
  await build(browserOptions({ entryPoints, outdir: folder }));

  expect(await runInWorker(browser, folder, 'threads.js')).toEqual({
    sibling: 'sibling',
    missing: true,
    stream: '[1,1]\n["한",2]\n[{},3]\nexit 0',
    noFile: 'jq: error: Could not open file absent.json: No such file or directory\nexit 2',
    endless: 'Error: EPIPE',
  });
});
