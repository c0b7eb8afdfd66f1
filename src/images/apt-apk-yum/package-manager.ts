import { otherLanguage, otherLanguageText, serverText, packageDifferences } from '../../base/index.ts';
import { fileBytes, type FileSystem, folderName, type Process, reportDifference } from '../../linux/kernel/index.ts';
import { type LayerEntry, toNode } from '../image.ts';
import { defineCommand, printResult, programName, takeStep } from '../../linux/lib/index.ts';
import { apkFlags, aptFlags, type PackageRequest, plainAptFlag, yumFlags } from './package-flags.ts';
import { type Manager, findPackage, workingPackages, type SystemPackage } from './packages.ts';
import { availabilityOf } from './package-names.ts';
import { confirm } from './confirm.ts';
import { hasLists, isInstalled, setInstalled, setLists } from './package-state.ts';
import { refuseAsCalled } from '../refuse-as-called.ts';

const shared = {
  summary: 'Install and remove the packages that this lab has. Nothing is downloaded',
  usage: 'COMMAND [PACKAGE]...',
  helpFlags: '-h',
  refuse: refuseAsCalled,
};

/** apt and apt-get. */
export const apt = defineCommand({
  ...shared,
  details: `Commands:
  update         Get the lists of packages, which install needs
  install        Install packages
  remove, purge  Remove packages
  list, search   Name all packages that work here`,
  flags: { request: aptFlags },
  rewrite: (args) => args.flatMap(plainAptFlag),
  run: (process, { request }, words) => runRequest(process, 'apt', { ...request, words }),
});

export const apk = defineCommand({
  ...shared,
  details: `Commands:
  add           Install packages
  del           Remove packages
  list, search  Name all packages that work here`,
  flags: apkFlags,
  run: (process, { isDryRun, isQuiet, group }, words) =>
    runRequest(process, 'apk', { words, isDryRun, isQuiet, group }),
});

/** yum and dnf. */
export const yum = defineCommand({
  ...shared,
  details: `Commands:
  install       Install packages
  remove        Remove packages
  list, search  Name all packages that work here`,
  flags: yumFlags,
  run: (process, { saysYes, isDryRun, isQuiet, settings }, words) =>
    runRequest(process, 'yum', { words, answer: saysYes || undefined, isDryRun, isQuiet, settings }),
});

const packageGap = serverText(
  'drydock: if the name is right, only this lab lacks the package. Do without it, or use a real Docker or cluster.',
);

async function runRequest(process: Process, manager: Manager, request: PackageRequest): Promise<number> {
  const own = programName(process);
  const { files, spec } = process.system;
  const fail = (text: string) =>
    own.startsWith('apt') ? process.complain(`E: ${text}`, 100) : process.complain(`ERROR: ${text}`);
  const offer = () =>
    serverText(
      "This lab's {0} downloads nothing. It can install: {1}.",
      own,
      workingPackages((name) => availabilityOf(process, manager, name) === 'available').join(', '),
    );
  const say = (line: string) => (request.isQuiet ? 0 : printResult(process, line));
  const [action = '', ...names] = request.words.map((arg) => arg.split('=', 1).join(''));
  if (spec.user.uid !== 0) return refuseUser(process, manager, action);
  if (manager === 'apt' && (action === 'update' || request.updates)) setLists(process, true);
  if (/^dist-?clean$/.test(action)) setLists(process, false);
  if (/^(?:(?:auto|dist-?)?clean|autoremove|cache)$/.test(action)) return 0;
  if (action.endsWith('upgrade') || (action === 'update' && manager === 'yum'))
    await confirm(process, manager, request, []);
  if (['update', 'upgrade', 'dist-upgrade', 'makecache', 'list', 'search'].includes(action)) return say(offer());
  const adds = action === (own === 'apk' ? 'add' : 'install');
  if (!adds && !['remove', 'purge', 'del'].includes(action)) return fail(`Invalid operation ${action}\n${offer()}`);
  for (const name of adds ? names : []) {
    const language = otherLanguage('package', name);
    if (language !== undefined) return fail(`${name}: ${otherLanguageText(language)}`);
  }
  const packages = new Map<string, SystemPackage>();
  const missing: string[] = [];
  const changed: string[] = [];
  for (const name of new Set(names)) {
    await takeStep(process);
    const found = findPackage(process, name, manager);
    if (found === undefined) missing.push(name);
    else packages.set(name, found);
    if (found !== undefined && isInstalled(process, name, found) !== adds) changed.push(name);
  }
  // `apk del .build-deps` names a group of packages.
  if (adds && missing.length > 0)
    return fail(`Unable to locate package ${missing.join(', ')}\n${offer()}\n${packageGap}`);
  const refusal = adds ? refusalOf(process, manager, names, changed) : undefined;
  if (refusal !== undefined) return fail(refusal);
  if (!(await confirm(process, manager, request, request.onlyUpgrades ? [] : changed))) return 1;
  if (request.words.some((word) => word.includes('=')))
    reportDifference(process, packageDifferences.pinnedVersion(programName(process)));
  if (!adds && missing.length > 0) reportDifference(process, packageDifferences.unknownRemoval(programName(process)));
  for (const [name, found] of packages) {
    if (request.onlyUpgrades) continue;
    if (request.isDryRun) {
      await say(`Would ${action} ${name} (${found.content})`);
      continue;
    }
    for (const [path, entry] of Object.entries(found.files)) {
      if (adds) addEntry(files, path, entry);
      else if (!path.endsWith('/') && files.find(path, false) !== undefined) files.remove(path);
      await takeStep(process);
    }
    setInstalled(process, name, adds);
    await say(`${adds ? 'Setting up' : 'Removing'} ${name} (${found.content})`);
  }
  if (request.group !== undefined) await say(`Setting up ${request.group} (only a name: apk del keeps its packages)`);
  return 0;
}

/** Why the original would not find packages that the lab has. `added` are those that are not installed yet. */
function refusalOf(
  process: Process,
  manager: Manager,
  names: readonly string[],
  added: readonly string[],
): string | undefined {
  const isBlind = manager === 'apt' && added.length > 0 && !hasLists(process);
  const availability = (name: string) => (isBlind ? 'unknown' : availabilityOf(process, manager, name));
  const unknown = isBlind ? added : names.filter((name) => availability(name) !== 'available');
  const cause = isBlind
    ? serverText('apt has no lists of packages. Run apt-get update first')
    : serverText('this release of the distribution has no package of that name');
  if (unknown.length === 0) return undefined;
  const aptText = (name: string) =>
    availability(name) === 'unknown'
      ? `Unable to locate package ${name}`
      : `Package '${name}' has no installation candidate`;
  const text = {
    apt: unknown.map(aptText).join('\nE: '),
    apk: `unable to select packages:${unknown.map((name) => `\n  ${name} (no such package):\n    required by: world[${name}]`).join('')}`,
    yum: `Unable to find a match: ${unknown.join(' ')}`,
  }[manager];
  return `${text}\ndrydock: ${cause}.`;
}

/** A file that is there already stays, as a changed configuration does. */
function addEntry(files: FileSystem, path: string, entry: LayerEntry): void {
  if (path.endsWith('/') || (typeof entry === 'object' && 'owner' in entry)) return files.makeFolders(path);
  if (files.find(path, false) !== undefined) return;
  files.makeFolders(folderName(path));
  const node = toNode(entry);
  if (node.kind === 'link') files.makeLink(node.target, path);
  else files.writeFile(path, fileBytes(node), node.mode);
}

/** What each manager tells a user who is not root. */
function refuseUser(process: Process, manager: Manager, action: string): Promise<number> {
  if (manager === 'yum') return process.complain('You need to be root to perform this command.');
  if (manager === 'apk')
    return process.complain(
      'ERROR: Unable to lock database: Permission denied\nERROR: Failed to open apk database: Permission denied',
      99,
    );
  const lock = '/var/lib/dpkg/lock-frontend';
  return process.complain(
    action === 'update'
      ? 'E: List directory /var/lib/apt/lists/partial is missing. - Acquire (13: Permission denied)'
      : `E: Could not open lock file ${lock} - open (13: Permission denied)\nE: Unable to acquire the dpkg frontend lock (${lock}), are you root?`,
    100,
  );
}
