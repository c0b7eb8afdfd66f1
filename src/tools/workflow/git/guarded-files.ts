/** The files that git, VS Code or GitHub start by themselves, or that tell them what to start. */
import { lstatSync, readdirSync, readlinkSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { gitText, gitTextIfAny } from '../../../platform/real/index.ts';
import type { Repository } from './repository.ts';

const atTop = ['.github/workflows', '.vscode', '.devcontainer', '.githooks', '.husky'];
/** HEAD makes its folder a repository with settings of its own. On Windows, VSCODE~1 is another name of .vscode. */
const anywhere =
  /(^|\/)(\.vscode|\.gitattributes|\.gitmodules|[^/]{1,6}~\d+(\.\w{1,3})?)(\/|$)|\/head$|\.code-workspace$/;
const namesProgram = /^(core\.fsmonitor|(filter|diff|merge)\..*\.(clean|smudge|process|textconv|command|driver))$/;
const linksMax = 40;

/** One spelling for the names that Windows or macOS take for the same file. */
const folded = (file: string) =>
  file
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\p{Cf}|(?<=[^./])[. ]+(?=\/|$)/gu, '');

/** The first of the changed files that a push may not change. `existing` are all files of the pushed commit. */
export async function findGuarded(
  repository: Repository,
  changed: readonly string[],
  existing: readonly string[],
): Promise<string | undefined> {
  const top = realpathSync.native(repository.folder);
  const spelled = (file: string) => folded(path.join(file, path.sep).replaceAll(path.sep, '/'));
  const named = [...atTop.map((name) => path.join(top, name)), ...(await namedByGit(repository, top))];
  const heads = existing.filter((file) => folded(file).endsWith('/head'));
  const ways = [...named, ...heads.map((file) => path.join(top, file, '..'))].map(follow);
  const links = new Set(ways.flatMap((way) => way.links).map(spelled));
  const ends = ways.map(({ end }) => spelled(end));
  return changed.find((file) => {
    const full = spelled(path.join(top, file));
    // A file in the place of a folder on the way could be a link.
    const isOnWay = links.has(full) || ends.some((end) => full.startsWith(end) || end.startsWith(full));
    return isOnWay || anywhere.test(folded(file)) || isInOtherRepository(top, file);
  });
}

/** The full paths of the user's settings of git, of the hooks, and of the programs that work on files. */
async function namedByGit({ git }: Repository, top: string): Promise<readonly string[]> {
  const resolve = async (base: string, written: string) => {
    const word = written.replace(/^\$(HOME|\{HOME\})/, '~');
    const home = word.startsWith('~') && (await gitTextIfAny(git('-c', `a.b=${word}`, 'config', '--type=path', 'a.b')));
    return path.resolve(base, home || word);
  };
  const hooks = [path.resolve(top, await gitText(git('rev-parse', '--git-common-dir')), 'hooks')];
  const files = new Set<string>();
  const settings = await gitText(git('config', '--list', '--show-origin', '-z'));
  for (const [, origin = '', name = '', value] of settings.matchAll(/(?<=^|\0)file:([^\0]*)\0([^\0\n]*)\n?([^\0]*)/g)) {
    const file = path.resolve(top, origin);
    files.add(file);
    if (!value) continue;
    if (name === 'core.hookspath') hooks.push(await resolve(top, value));
    if (/^include(if\..*)?\.path$/.test(name)) files.add(await resolve(path.dirname(file), value));
    if (namesProgram.test(name))
      for (const word of [value, ...value.split(/[\s"']+/)].filter((each) => /[^./]/.test(each)))
        files.add(await resolve(top, word));
  }
  const inside = (folder: string) => (ifAny(() => readdirSync(folder)) ?? []).map((name) => path.join(folder, name));
  return [...files, ...hooks, ...hooks.flatMap(inside)];
}

/** Where a path leads, and the links on the way. Its end need not exist: a push could make it. */
function follow(file: string): { readonly links: readonly string[]; readonly end: string } {
  const links: string[] = [];
  const walk = (from: string, way: string): string => {
    const { root } = path.parse(way);
    return way
      .slice(root.length)
      .replaceAll('/', path.sep)
      .split(path.sep)
      .reduce((folder, name) => {
        const next = path.join(folder, name);
        const target = links.length < linksMax ? ifAny(() => readlinkSync(next)) : undefined;
        if (target === undefined) return next;
        links.push(next);
        return walk(folder, target);
      }, root || from);
  };
  return { end: walk('', file), links };
}

/** True if a folder above the file is a bare repository on the user's disk. */
function isInOtherRepository(top: string, file: string): boolean {
  const folder = path.dirname(file);
  if (folder === '.') return false;
  const head = ifAny(() => lstatSync(path.join(top, folder, 'HEAD')));
  return head?.isDirectory() === false || isInOtherRepository(top, folder);
}

function ifAny<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined; // it is missing, or of another kind
  }
}
