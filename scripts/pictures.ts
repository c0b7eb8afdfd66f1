import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { startVsCode } from '../test/support/window/walk.ts';
import { closeWelcome, launchChromium } from './browser.ts';
import { exitWithError } from './command.ts';
import { packageVsix } from './package.ts';
import { applySettings, recordApply } from './pictures/apply.ts';
import { captureDocker } from './pictures/docker.ts';
import { captureLesson } from './pictures/lesson.ts';
import { captureRun } from './pictures/run.ts';
import { captureOverview, captureTabs } from './pictures/tabs.ts';
import { captureTrial } from './pictures/trial.ts';
import { captureWhy } from './pictures/why.ts';
import { root } from './root.ts';

/*
 * pictures [NAME …]: takes these pictures of the packaged extension in a real VS Code; without a
 * name, all. Each step waits for what the picture has to show, so the script fails if the product no longer shows it.
 */
interface Picture {
  readonly name: string;
  readonly folder: string;
  /** The name of the folder that the window opens. */
  readonly project?: string;
  readonly settings: Readonly<Record<string, unknown>>;
  /** Resolves with the picture, or with several by the names of their files. */
  take(page: Page, workspace: string): Promise<Buffer | Record<string, Buffer>>;
}

const bytesMax = 700_000;
const pictures: readonly Picture[] = [
  ...readmePictures('en', ''),
  ...readmePictures('ko', '.ko'),
  { name: 'tabs', folder: path.join('media', 'graph'), settings: applySettings, take: captureTabs },
  { name: 'overview', folder: path.join('media', 'graph'), settings: applySettings, take: captureOverview },
];

const wanted = process.argv.length > 2 ? [...new Set(process.argv.slice(2))].map(pictureNamed) : pictures;
const vsix = await packageVsix();
const scratch = mkdtempSync(path.join(tmpdir(), 'dp-'));
const browser = await launchChromium();
try {
  for (const picture of wanted) await save(picture);
} finally {
  await browser.close();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
}

function readmePictures(language: 'en' | 'ko', suffix: string): Picture[] {
  const settings = { 'drydock.language': language };
  const besideGraph = { folder: path.join('media', 'readme'), settings: { ...applySettings, ...settings } };
  return [
    { ...besideGraph, name: `apply${suffix}`, take: (page, workspace) => recordApply(page, workspace, language) },
    { ...besideGraph, name: `why${suffix}`, take: (page, workspace) => captureWhy(page, workspace, language) },
    {
      ...besideGraph,
      name: `run${suffix}`,
      project: 'hello',
      take: (page, workspace) => captureRun(page, workspace, language),
    },
    {
      ...besideGraph,
      name: `trial${suffix}`,
      project: 'shop',
      take: (page, workspace) => captureTrial(page, workspace, language),
    },
    { name: `screenshot${suffix}`, folder: 'media', settings, take: (page) => captureLesson(page, language) },
    { ...besideGraph, name: `docker${suffix}`, folder: path.join('media', 'graph'), take: captureDocker },
  ];
}

function pictureNamed(name: string): Picture {
  const names = pictures.map((picture) => picture.name).join(', ');
  return (
    pictures.find((picture) => picture.name === name) ??
    exitWithError(new Error(`there is no picture "${name}": choose one of ${names}`))
  );
}

/** Each picture gets its own profile, and so an empty cluster. */
async function save({ name, folder, project = 'my-first-cluster', settings, take }: Picture): Promise<void> {
  const code = await startVsCode({ browser, vsix, scratch }, name, { settings });
  try {
    const workspace = path.join(scratch, `${name}-files`, project);
    const page = await code.open(workspace);
    await page.setViewportSize({ width: 1366, height: 768 });
    await closeWelcome(page);
    const taken = await take(page, workspace);
    mkdirSync(path.join(root, folder), { recursive: true });
    for (const [each, png] of Object.entries(Buffer.isBuffer(taken) ? { [name]: taken } : taken)) {
      const file = path.join(folder, `${each}.png`);
      writeFileSync(path.join(root, file), png);
      console.log(`${file}: ${Math.round(png.length / 1000)} KB`);
      if (png.length > bytesMax) throw new Error(`${file} has ${png.length} bytes; the budget is ${bytesMax}`);
    }
  } finally {
    await code.stop();
  }
}
