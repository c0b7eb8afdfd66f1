// @module-tag rest
// @module-tag browser-only
import assert from 'node:assert/strict';
import { globSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { lessonsFileName } from '../../src/editor/lessons/index.ts';
import { type DownloadList, downloadListFile } from '../../src/editor/web/offline/protocol.ts';
import { listFirstPods, startFirstApp } from '../support/site/first-visit.ts';
import { createVisitor, startSite } from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf } from '../support/window/walk.ts';

const firstAppBytesMax = 10_000_000;

/** Cloudflare Pages drops the first. GitHub's templates of .gitignore for Node.js, Python and Visual Studio drop them all. */
const droppedName =
  /^(node_modules|bin|build|coverage|debug|dist|downloads|env|lib|logs?|obj|out|packages|parts|releases?|target|var)$/i;

it('a Korean learner runs a first app on the site', async ({ browser, scratch, steps }) => {
  const { step } = steps;
  const site = await startSite(scratch);
  const { context, problems, files } = await createVisitor(browser, site, { locale: 'ko-KR' });
  const page = await context.newPage();

  await step('no file is in a folder that a host or a usual .gitignore drops', async () => {
    const paths = readdirSync(site.folder, { recursive: true, encoding: 'utf8' });
    const dropped = paths.filter((name) => droppedName.test(path.basename(name)));
    assert.deepEqual(dropped, []);
  });
  await step('the welcome page is in the browser’s language, and its button starts an app', async () => {
    await startFirstApp(page, site);
    await partsOf(page).picture('site-first-app');
  });
  await step('that has taken at most 10 MB of gzip', async () => {
    const sizes = [...files]
      .filter((file) => file !== lessonsFileName)
      .map((file) => gzipSync(readFileSync(path.join(site.folder, file))).length);
    const bytes = sizes.reduce((sum, size) => sum + size);
    console.log(`    ${bytes} bytes in ${files.size} files`);
    assert.ok(bytes <= firstAppBytesMax, `${bytes} bytes`);
  });
  await step('the page has preloaded few files, and only those that were needed', async () => {
    const list = globSync(`*/${downloadListFile}`, { cwd: site.folder })[0] ?? assert.fail('there is no list');
    const { start }: DownloadList = JSON.parse(readFileSync(path.join(site.folder, list), 'utf8'));
    assert.ok(start.length > 0 && start.length < 25, `${start.length} files`);
    assert.deepEqual(
      start.filter((file) => !files.has(file)),
      [],
    );
  });
  await step('the key for a terminal opens the lab’s, and kubectl answers', () => listFirstPods(page));
  await step('no request has left the site or failed, and nothing has thrown', async () =>
    assert.deepEqual(problems, []),
  );
});
