import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { lessonsFileName } from '../../src/editor/lessons/lessons-file.ts';
import { downloadListFile, offlineWorkerFile } from '../../src/editor/web/offline/protocol.ts';
import type { Folders } from '../../src/editor/web/page/workbench.ts';
import { whenFree } from '../../src/lab/cli/when-free.ts';
import { lockFolder } from '../../src/platform/real/lock.ts';
import { openBuildCache, type StepFiles } from '../build-cache.ts';
import { buildBundle, buildLessonsAndPages } from '../build.ts';
import { ensureCodeServer } from '../code-server.ts';
import { noticeOf } from '../notice.ts';
import { root } from '../root.ts';
import { listSiteBuilds } from './bundles.ts';
import { listDownloads, listFilesBelow, packLargeFile } from './download-list.ts';
import { extensionSources, packOwnFiles, writeExtension } from './extension-files.ts';
import { formatIndexPage, handbookFileOf } from './index-page.ts';
import { writePageScripts } from './lab-pages.ts';
import { startBundlesFile } from './start-chunks.ts';
import { copyVsCode, formatVsCodeNotice } from './vscode-files.ts';

const languages = ['en', 'ko'] as const;
/** Each step of the build has a folder here, from which the site is put together. */
const parts = path.join(root, '.vscode-test', 'site-parts');
const step = openBuildCache(root, ['package.json', 'package-lock.json', 'tsconfig.json', 'scripts/site/build-site.ts']);
const bundlerSources = ['bundles', 'browser-build', 'node-modules', 'check-members', 'start-chunks'].map(
  (name) => `scripts/site/${name}.ts`,
);
/** What writes the pages and the notices, and the texts that it reads. */
const assemblySources = [
  'scripts/site',
  'scripts/notice.ts',
  'scripts/licences',
  'src/editor/web',
  'media/l10n',
  'LICENSE',
];

/**
 * Writes the site into a folder, whose content it replaces, apart from a teacher's lessons. Only changed parts are built
 * again. Several processes may call it at once. Resolves with the folder.
 */
export async function buildSite(site = path.join(root, 'site')): Promise<string> {
  const never = new AbortController().signal;
  const lock = await whenFree(
    parts,
    () => lockFolder(parts),
    never,
    async (pid) => console.log(`Waiting for the process ${pid}, which builds the site`),
  );
  try {
    await buildParts();
    mkdirSync(site, { recursive: true });
    for (const name of readdirSync(site))
      if (name !== lessonsFileName) rmSync(path.join(site, name), { recursive: true, force: true });
    cpSync(path.join(parts, 'site'), site, { recursive: true });
    return site;
  } finally {
    lock?.dispose();
  }
}

/** The last part is the whole site. */
async function buildParts(): Promise<void> {
  const [{ folder: codeServer }, pages] = await Promise.all([ensureCodeServer(console.log), buildLessonsAndPages()]);
  const programs = await buildPrograms();
  const vscode = await makePart('vscode', async (folder) => {
    copyVsCode(codeServer, folder);
    packLargeFile(folder);
    return [
      'scripts/site/download-list.ts',
      'scripts/site/vscode-files.ts',
      'scripts/site/vscode-labels.ts',
      'scripts/site/vscode-labels.ko.json',
      'scripts/code-server.ts',
      'media/drydock.svg',
    ];
  });
  const handbooks = await makePart('handbooks', writeHandbooks);

  await makePart('site', async (site) => {
    assembleSite(site, codeServer, [...pages, ...programs]);
    return [
      ...assemblySources,
      ...extensionSources,
      ...[...programs, vscode, handbooks].flatMap(({ outputs }) => outputs),
    ];
  });
}

function assembleSite(site: string, codeServer: string, bundles: readonly StepFiles[]): void {
  cpSync(path.join(parts, 'handbooks'), site, { recursive: true });
  const vscode = addFolder(site, 'vscode');
  const folders = { vscode, drydock: addFolder(site, assembleDrydock(), vscode) };
  const script = readFileSync(path.join(parts, 'plain', 'page.js'), 'utf8');
  writeFileSync(path.join(site, 'index.html'), formatIndexPage(folders, script));
  writePageScripts(path.join(parts, 'plain'), site);
  cpSync(path.join(parts, 'plain', offlineWorkerFile), path.join(site, offlineWorkerFile));
  const downloads = listDownloads(site, Object.values(folders), listStartFiles(folders));
  writeFileSync(path.join(site, folders.drydock, downloadListFile), JSON.stringify(downloads));

  const notices = [noticeOf(bundles.flatMap(({ inputs }) => inputs)), formatVsCodeNotice(codeServer)];
  // A host may name no encoding for a text file.
  writeFileSync(path.join(site, 'NOTICE.txt'), `\ufeff${notices.join(`\n${'='.repeat(80)}\n\n`)}\n`);
  cpSync(path.join(root, 'LICENSE'), path.join(site, 'LICENSE'));
  writeFileSync(path.join(site, '.nojekyll'), ''); // Jekyll, on GitHub Pages, would convert the Markdown files
}

async function buildPrograms(): Promise<StepFiles[]> {
  const built: StepFiles[] = [];
  for (const [name, options] of Object.entries(listSiteBuilds(parts)))
    built.push(await makePart(name, async () => [...bundlerSources, ...(await buildBundle(options)).inputs]));
  return built;
}

/** Fills a step's folder, unless it is up to date. `fill` resolves with the files that it has read. */
function makePart(name: string, fill: (folder: string) => Promise<readonly string[]>): Promise<StepFiles> {
  return step(`site ${name}`, async () => {
    const folder = emptyPart(name);
    return { inputs: await fill(folder), outputs: [folder] };
  });
}

function emptyPart(name: string): string {
  const folder = path.join(parts, name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  return folder;
}

async function writeHandbooks(folder: string): Promise<readonly string[]> {
  const { formatHandbook, readBook } = await import('../lesson/handbook.ts'); // it needs the generated schema
  for (const language of languages) {
    const html = await formatHandbook(await readBook(language), language, './');
    writeFileSync(path.join(folder, handbookFileOf(language)), html);
  }
  return [
    'lessons',
    'webview',
    'media/l10n',
    'scripts/lesson',
    'src/editor/book',
    'src/editor/lessons',
    'src/editor/graph',
  ];
}

/** Puts the extension's languages and their common bundles into one part. Returns its name. */
function assembleDrydock(): string {
  const folder = emptyPart('drydock');
  const bundles = path.join(folder, 'bundles');
  for (const name of Object.keys(listSiteBuilds(parts)))
    if (name !== 'plain') cpSync(path.join(parts, name), bundles, { recursive: true });
  rmSync(path.join(bundles, startBundlesFile));
  writeFileSync(path.join(bundles, 'files.json'), packOwnFiles());
  for (const language of languages)
    writeExtension(path.join(folder, language), language, path.join(parts, 'plain', 'loader.js'));
  return 'drydock';
}

/** What a visit asks for after VS Code's window, in that order, as paths below the site. */
function listStartFiles({ vscode, drydock }: Folders): string[] {
  const text = readFileSync(path.join(parts, 'extension', startBundlesFile), 'utf8');
  const [extension = [], lab = []] = JSON.parse(text) as string[][];
  return [
    `${drydock}/en/media/icon.png`, // index.html has loaded it before the service worker ran
    `${vscode}/editor/vs/workbench/api/worker/extensionHostWorkerMain.js`,
    ...[...new Set([...extension, 'files.json', ...lab])].map((name) => `${drydock}/bundles/${name}`),
  ];
}

/**
 * Copies a part into a folder that is named by its content. So no cache can mix the files of two builds. `salt` stands
 * for what the folder gets later.
 */
function addFolder(site: string, part: string, salt = ''): string {
  const source = path.join(parts, part);
  const digest = createHash('sha256').update(salt);
  for (const file of listFilesBelow(source)) digest.update(file).update(readFileSync(path.join(source, file)));

  const name = `${part}-${digest.digest('hex').slice(0, 12)}`;
  cpSync(source, path.join(site, name), { recursive: true });
  return name;
}
