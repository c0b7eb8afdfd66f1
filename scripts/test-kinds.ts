import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './root.ts';

/** Signs that a file waits in real time, starts a program or opens a socket. */
const realTime =
  /'node:(child_process|worker_threads|net|https|http2|tls|timers[\w/]*)'|\/platform\/real\/|\b(createServer|setTimeout|setInterval|startHost|Date\.now|performance\.now|expect\.poll|vi\.waitFor|vi\.waitUntil|interruptAfterTimeLimit)\b/;
/** A test with a time limit of its own, as an option or as the last argument. 100 s or more don't count. */
const ownTimeLimit = /(\btimeout: |^\s*\},\s+)(\d\d?_?\d{3}|\w+Ms(Max)?)(\);|,\n\s*\);| \})/m;

/** These run in virtual time. Their helpers can also start programs, but only do so for other tests. */
const goldenScripts =
  /^test\/(examples\/examples|(control-plane\/controllers|nodes\/kubelet|nodes\/network\/proxy)\/scripts)\.test\.ts$/;

/**
 * These take 6 to 20 s of CPU each, for which npm test has no room. npm run test:long runs them, and so does vitest by
 * itself. A file that guards users' data or what a release has offered does not belong here.
 */
export const slowFiles: readonly string[] = [
  'test/control-plane/apiserver/memory.test.ts',
  'test/control-plane/controllers/application.test.ts',
  'test/nodes/containers/holds.test.ts',
  'test/tools/other-clusters.test.ts',
  'test/tools/repo-server/answer.test.ts',
  'test/tools/repo-server/remote.test.ts',
];

const sources = new Map<string, string>();

/** All of vitest's files, relative to the root. */
export function findTestFiles(): string[] {
  return globSync('test/**/*.test.ts', { cwd: root })
    .map((file) => file.replaceAll(path.sep, '/'))
    .sort();
}

/** True if npm run test:long runs a test file. One that reads the variable LONG is in both suites. */
export function isInLongSuite(file: string): boolean {
  return file.startsWith('test/long/') || slowFiles.includes(file) || /\benv(\.|\[')LONG\b/.test(sourceOf(file));
}

/** True if a test file may put its whole process into virtual time. */
export function replacesClock(file: string): boolean {
  return /\b(inVirtualTime|withLab|playLesson|retryLesson|replayInNewLab|openPracticeLab)\(/.test(sourceOf(file));
}

/** True if a test file replaces modules. */
export function mocksModules(file: string): boolean {
  return /\bvi\.mock\(/.test(sourceOf(file));
}

/** True if a test file replaces 'vscode' or a module of the extension. */
export function mocksForExtension(file: string): boolean {
  return /\bvi\.mock\('(vscode'|[./]+src\/editor\/extension\/)/.test(sourceOf(file));
}

/**
 * A test file needs a process of its own if it replaces modules or the clock, may end while a module loads, or measures the
 * memory or the time of its process. The transcripts of kubectl are with them, because some of their commands have a timeout.
 * So is a file that sets how many of its tests run at once: a shared worker keeps the number of its first file.
 */
export function needsOwnProcess(file: string): boolean {
  return (
    file === 'test/tools/kubectl/transcripts.test.ts' ||
    mocksModules(file) ||
    replacesClock(file) ||
    /\bvi\.(dynamicImportSettled|setConfig)\(|\bperformance\.now\(|Usage\(|ActiveResources|EventLoopDelay|\/(heap|holds|cpu-time)\.ts'/.test(
      sourceOf(file),
    )
  );
}

/** True if a test file and its helpers only compute, or use virtual time. A busy machine can't change their result. */
export function onlyComputes(file: string): boolean {
  if (goldenScripts.test(file)) return true;
  const reached = new Set([file]);
  for (const each of reached) {
    const source = sourceOf(each);
    if (realTime.test(source) || (source.includes("from 'vitest'") && ownTimeLimit.test(source))) return false;
    for (const [, relative = ''] of source.matchAll(/^(?:import (?!type )|export |\} )[^'\n]*'(\.[^']*\.ts)';$/gm)) {
      const imported = path.posix.join(path.posix.dirname(each), relative);
      // A test's strings may have imports of files that it writes later.
      if (!imported.startsWith('src/') && existsSync(path.join(root, imported))) reached.add(imported);
    }
  }
  return true;
}

function sourceOf(file: string): string {
  const source = sources.get(file) ?? readFileSync(path.join(root, file), 'utf8');
  sources.set(file, source);
  return source;
}
