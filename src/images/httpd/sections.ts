// Finds the sections and `.htaccess` files that apply to a request, in the order in which Apache merges them.
import { decodeText } from '../../base/index.ts';
import { baseName, folderName, unlessFileError } from '../../linux/kernel/index.ts';
import { doWork, fileErrorOf, StartFailure } from '../../linux/lib/index.ts';
import { matchesPattern } from '../../linux/shell/index.ts';
import { findProblem, patternOf } from './check-directives.ts';
import { type Directive, named, parseText, setting } from './parse.ts';
import { applying, fail, type Failure, matchGroups, restAfter, type Scope, type Target, type Visit } from './visit.ts';

const allOptions = ['indexes', 'followsymlinks'];

/** Sets the scopes of a request. Resolves with a failure if a link or a `.htaccess` on the way stops it. */
export async function enterSections(visit: Visit, target: Target): Promise<Failure | undefined> {
  visit.scopes = [{ directives: visit.server }];
  if ('url' in target) await addMatching(visit, named(visit.server, '<proxy'), target.url);
  else {
    const failure = await walkFolders(visit, target.file);
    if (failure !== undefined) return failure;
    const byPattern = named(visit.server, '<directory', '<directorymatch').filter(patternOf);
    await addMatching(visit, byPattern, target.file);
    await addMatching(
      visit,
      named(applying(visit), '<files', '<filesmatch'),
      target.file.endsWith('/') ? '' : baseName(target.file),
    );
  }
  await addMatching(visit, named(visit.server, '<location', '<locationmatch'), visit.path);
  return undefined;
}

/** The result of all `Options` so far, in lower case. */
export function optionsOf(visit: Visit): ReadonlySet<string> {
  const options = new Set(['followsymlinks']);
  for (const { args } of named(applying(visit), 'options')) {
    if (!/^[+-]/.test(args[0] ?? '')) options.clear();
    for (const word of args) {
      const name = word.replace(/^[+-]/, '').toLowerCase();
      for (const option of name === 'all' ? allOptions : [name])
        if (word.startsWith('-')) options.delete(option);
        else options.add(option);
    }
  }
  return options;
}

async function addMatching(visit: Visit, sections: readonly Directive[], text: string): Promise<void> {
  for (const section of sections)
    if (await matches(visit, section, text))
      addScope(visit, { directives: section.children, base: section.args[0] ?? '' });
}

function addScope(visit: Visit, scope: Scope): void {
  visit.scopes = [...visit.scopes, scope];
}

async function matches(visit: Visit, section: Directive, text: string): Promise<boolean> {
  if (patternOf(section) !== undefined) return (await matchGroups(visit, section, text)) !== undefined;
  const [given = ''] = section.args;
  const isFolder = section.name === '<directory';
  const wanted = isFolder ? given.replace(/(?<=.)\/$/, '') : given;
  if (!/[*?[]/.test(wanted))
    return isFolder || section.name === '<files' ? wanted === text : restAfter(text, wanted) !== undefined;
  // Except in a URL, a wildcard matches no slash.
  const hasDepth = section.name === '<proxy' || wanted.split('/').length === text.split('/').length;
  return hasDepth && doWork(visit.process, matchesPattern(wanted, text));
}

/** Goes down from the root. Apache: ap_directory_walk. */
async function walkFolders(visit: Visit, file: string): Promise<Failure | undefined> {
  const { files } = visit;
  const sections = named(visit.server, '<directory').filter((section) => patternOf(section) === undefined);
  let path = '';
  for (const part of file.replace(/\/$/, '').split('/')) {
    path = `${path.replace(/\/$/, '')}/${part}`;
    const found = unlessFileError(() => files.find(path));
    const link = unlessFileError(() => files.find(path, false))?.node;
    const options = optionsOf(visit);
    const isOwnLink = options.has('symlinksifownermatch') && (link?.uid ?? 0) === (found?.node.uid ?? 0);
    if (link?.kind === 'link' && !options.has('followsymlinks') && !isOwnLink)
      return fail(visit, 403, 'core', `AH00037: Symbolic link not allowed or link target not accessible: ${path}`);
    if (found?.node.kind !== 'folder') return undefined;
    for (const section of sections)
      if (await matches(visit, section, path)) addScope(visit, { directives: section.children, base: path });
    const failure = await readOverrides(
      visit,
      `${path.replace(/\/$/, '')}/${setting(visit.server, 'accessfilename') ?? '.htaccess'}`,
    );
    if (failure !== undefined) return failure;
  }
  return undefined;
}

async function readOverrides(visit: Visit, file: string): Promise<Failure | undefined> {
  const { process, config, files } = visit;
  const allowed = named(applying(visit), 'allowoverride').at(-1)?.args ?? ['none'];
  const overrides = allowed.map((word) => word.toLowerCase().replace(/=.*/, ''));
  if (overrides.includes('none')) return undefined;
  const error = fileErrorOf(() => files.readFile(file));
  if (error?.code === 'ENOENT') return undefined;
  if (error) return fail(visit, 403, 'core', `AH00529: ${file} pcfg_openfile: unable to check htaccess file`);

  const { serverRoot, modules, defines, needsModules } = config;
  const reading = { process, serverRoot, modules: new Set(modules), defines: new Map(defines), length: 0 };
  try {
    const directives = await doWork(process, parseText(reading, file, decodeText(files.readFile(file)), true));
    const around = { modules: needsModules ? modules : undefined, isInSection: true, overrides };
    const problem = await doWork(process, findProblem(directives, around));
    if (problem !== undefined) return fail(visit, 500, 'core', `${file}: ${problem.text}`);
    addScope(visit, { directives, base: folderName(file) });
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof StartFailure)) throw thrown;
    return fail(visit, 500, 'core', thrown.message);
  }
}
