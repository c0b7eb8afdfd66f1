import { serverText } from '../../../../../base/index.ts';
import type { Process, Program } from '../../../../../linux/kernel/index.ts';
import { defineCommand, flag, printLines, printResult } from '../../../../../linux/lib/index.ts';
import type { ConfiguredNode } from '../../types.ts';
import {
  installNfsServer,
  isInstalled,
  needlessPackages,
  nfsPackage,
  packageVersions,
  readHolds,
  removeNfsServer,
  writeHolds,
} from './packages.ts';

const failed = 100;
const common = { helpFlags: '-h', usageExitCode: failed };
const noDownloads = serverText('hint: a simulated node downloads no packages. List those that it has with: apt list');

const summaryLine = (added: number, removed: number): string =>
  `0 upgraded, ${added} newly installed, ${removed} to remove and 0 not upgraded.`;

const refuseVerb = (process: Process, verb: string): Promise<number> =>
  process.complain(serverText("E: Invalid operation '{0}'. For those of a simulated node, add --help.", verb), failed);

const refusePackage = (process: Process, name: string): Promise<number> =>
  process.complain(`E: Unable to locate package ${name}\n${noDownloads}`, failed);

/** apt and apt-get. */
export const apt = (node: ConfiguredNode): Program =>
  defineCommand({
    ...common,
    summary: "Show the node's built-in packages, and add the NFS server. It downloads nothing",
    usage: 'update|upgrade|install|remove|purge|autoremove|clean|list [PACKAGE]...',
    flags: {
      onlyInstalled: flag.boolean('--installed', 'List only the installed packages'),
      questions: flag.noEffect('-y --yes --assume-yes, -q --quiet', 'it asks nothing, and shows no progress'),
      versions: flag.noEffect(
        '--allow-change-held-packages, --allow-downgrades, --no-install-recommends',
        'each package has one version, and needs no other',
      ),
    },
    async run(process, { onlyInstalled }, [verb = '', ...names]) {
      if (verb === 'install') return install(node, process, names);
      if (['remove', 'purge', 'autoremove'].includes(verb)) return remove(node, process, names);
      if (['update', 'clean', 'autoclean'].includes(verb)) return process.complain(noDownloads, 0);
      if (/^(?:dist-|full-)?upgrade$/.test(verb)) return install(node, process, names);
      if (verb !== 'list') return refuseVerb(process, verb);
      for (const name of [...packageVersions.keys()].sort()) {
        const isThere = isInstalled(process.system.files, name);
        const isAsked = names.length === 0 || names.includes(name);
        if (isAsked && (isThere || !onlyInstalled))
          await process.print(`${name}/drydock ${packageVersions.get(name)} amd64${isThere ? ' [installed]' : ''}\n`);
      }
      return 0;
    },
  });

async function install(node: ConfiguredNode, process: Process, operands: readonly string[]): Promise<number> {
  const { files } = process.system;
  const wanted = operands.map((operand) => operand.replace(/^nfs-server\b/, nfsPackage).split('='));
  const unknown = wanted.find(([name = '']) => !packageVersions.has(name) && !needlessPackages.includes(name));
  if (unknown !== undefined) return refusePackage(process, unknown[0] ?? '');

  let added = 0;
  for (const [name = '', pinned = ''] of wanted) {
    const version = packageVersions.get(name);
    if (version === undefined) await process.print(serverText('{0} is not needed on a simulated node.\n', name));
    else if (isInstalled(files, name)) await process.print(`${name} is already the newest version (${version}).\n`);
    else {
      await installNfsServer(node, files);
      await process.print(`Setting up ${name} (${version}) ...\n`);
      added++;
    }
    if (version?.startsWith(pinned.replace(/\*$/, '')) === false)
      await process.complain(
        serverText(
          'hint: version {0} was not installed. A simulated node has one version, so go on with that.',
          pinned,
        ),
      );
  }
  return printResult(process, summaryLine(added, 0));
}

async function remove(node: ConfiguredNode, process: Process, names: readonly string[]): Promise<number> {
  const { files } = process.system;
  const builtIn = names.find((name) => name !== nfsPackage && packageVersions.has(name));
  if (builtIn !== undefined)
    return process.complain(
      serverText("E: {0} is built into a simulated node, and can't be removed.", builtIn),
      failed,
    );
  let removed = 0;
  for (const name of names) {
    if (isInstalled(files, name)) {
      await removeNfsServer(node, files);
      removed++;
    } else await process.print(`Package '${name}' is not installed, so not removed\n`);
  }
  return printResult(process, summaryLine(0, removed));
}

/** apt-mark. */
export const aptMark = (): Program =>
  defineCommand({
    ...common,
    summary: 'Mark packages that an upgrade must leave alone',
    usage: 'hold|unhold|showhold [PACKAGE]...',
    flags: {},
    async run(process, _, [verb = '', ...names]) {
      const holds = readHolds(process.system.files);
      if (verb === 'showhold') return holds.size === 0 ? 0 : printResult(process, [...holds]);
      if (verb !== 'hold' && verb !== 'unhold') return refuseVerb(process, verb);
      if (names.length === 0) return process.complain('E: No packages found', failed);
      const unknown = names.find((name) => !packageVersions.has(name) && !needlessPackages.includes(name));
      if (unknown !== undefined) return refusePackage(process, unknown);

      const lines = names.map((name) => {
        const wasHeld = holds.delete(name);
        if (verb === 'unhold') return wasHeld ? `Canceled hold on ${name}.` : `${name} was already not on hold.`;
        holds.add(name);
        return `${name} ${wasHeld ? 'was already ' : ''}set on hold.`;
      });
      writeHolds(process.system.files, holds);
      return printResult(process, lines);
    },
  });

/** apt-cache. */
export const aptCache = (): Program =>
  defineCommand({
    ...common,
    summary: 'Show the versions of packages',
    usage: 'madison|policy PACKAGE...',
    flags: {},
    async run(process, _, [verb = '', ...names]) {
      if (verb !== 'madison' && verb !== 'policy') return refuseVerb(process, verb);
      for (const name of names) {
        const version = packageVersions.get(name);
        if (version === undefined) return refusePackage(process, name);
        const installed = isInstalled(process.system.files, name) ? version : '(none)';
        const policy = [`${name}:`, `  Installed: ${installed}`, `  Candidate: ${version}`];
        await printLines(
          process,
          verb === 'policy' ? policy : [`${name.padStart(10)} | ${version} | built into the lab`],
        );
      }
      return 0;
    },
  });
