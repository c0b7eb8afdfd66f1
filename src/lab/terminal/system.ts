import { readFile } from 'node:fs/promises';
import { availableParallelism, totalmem } from 'node:os';
import { decodeText } from '../../base/index.ts';
import { plainToolName } from '../../formats/index.ts';
import { buildImage, type Layer } from '../../images/index.ts';
import {
  deviceMount,
  FileSystem,
  type FolderNode,
  type MountPoint,
  type OutputObserver,
  PodKernel,
  profiles,
  type Program,
  readOnlyMount,
  System,
  unlessFileError,
} from '../../linux/kernel/index.ts';
import type { Tls } from '../../platform/index.ts';
import { createRealWorld } from '../../platform/real/index.ts';
import { trustedAuthorities } from '../../platform/real/outbound/index.ts';
import { unmaskProxyPassword, withProxyPassword } from '../../tools/shared/index.ts';
import { computerFolder, nativeProgram } from './computer/computer-programs.ts';
import { createComputerNetwork } from './computer/network.ts';
import { findNamedProxy, findTerminalProxy } from './computer/proxy.ts';
import { checkCmdVariables } from './cmd-variables.ts';
import type { TerminalContext } from './context.ts';
import { DrivePathHints } from './drive-paths.ts';
import { learner, mapComputerPath, openRootVolume } from './folders.ts';
import { createHiddenProgramNote } from './hidden-program-note.ts';
import { missingCommandHint } from './missing-command.ts';
import { mapLessonFile } from './lesson-file-names.ts';
import { OptFolderHint } from './opt-folder-hint.ts';
import { commandsLayer, computerBin } from './programs.ts';
import { checkTypedPath } from './windows-paths.ts';
import type { UnsavedFiles } from './unsaved-files.ts';

const hostname = 'drydock';

/** The names in `/` that are protected beside the mounts. */
const rootLayer = { '/bin': { link: 'usr/bin' }, '/etc/': { owner: learner.id } };

/**
 * Makes what the terminal's processes share, as a container's runtime does. It adds its own mounts to `mounts`, and the
 * caller may change the others later. `notify` shows a line to the learner.
 */
export function createSystem(
  context: TerminalContext,
  ownFolder: string,
  mounts: Map<string, MountPoint>,
  programs: ReadonlyMap<string, Program>,
  notify: (text: string) => void,
  { beforeRead }: UnsavedFiles,
  commandLine: () => string,
  outputObserver: OutputObserver,
): System {
  const { clock, random, tls, processes } = createRealWorld(context.settings.ownFolder);
  const rootOf = (layer: Layer): FolderNode => buildImage({ config: {}, layers: [layer] }).root;
  const imageRoot = rootOf(rootLayer);
  mounts.set('/dev', deviceMount);
  const commands = rootOf(commandsLayer(programs));
  mounts.set('/usr', readOnlyMount(commands, 'drydock', 'usr'));
  mounts.set('/bin', readOnlyMount(commands, 'drydock', 'usr/bin'));
  mounts.set(computerBin, readOnlyMount(computerFolder(), 'computer'));
  const files = new FileSystem(openRootVolume(ownFolder), mounts, () => clock.nowMs());
  const user = { uid: learner.id, gid: learner.id, groups: [learner.id], home: learner.home, capabilities: [] };
  files.user = user;
  const pathHints = [new DrivePathHints(context.t, files), new OptFolderHint(context.t, files)];
  files.mapPath = (file) => {
    for (const hint of pathHints) hint.noteLookup(file);
    return mapComputerPath(mounts, file);
  };
  const readHosts = () => decodeText(unlessFileError(() => files.readFile('/etc/hosts')) ?? new Uint8Array());
  const bootedAtMs = clock.nowMs();
  const used = { cpuMs: 0, memoryBytes: 0 };
  return new System(
    {
      clock,
      random,
      tls: trustingPublicAuthorities(tls),
      programs,
      memory: processes.ownMemory,
      machine: () => ({ cpus: availableParallelism(), memoryBytes: totalmem(), bootedAtMs, used }),
    },
    {
      id: hostname,
      profile: profiles.terminal,
      kernel: new PodKernel({ hostname, hostNetwork: false }),
      network: createComputerNetwork(context, hostname, readHosts, notify),
      findProxy: (server, variables, named) =>
        named !== undefined
          ? findNamedProxy(server, variables, unmaskProxyPassword(named), context.settings.labFolder)
          : findTerminalProxy(server, withProxyPassword(Object.entries(variables)), readHosts()),
      user,
      coresMax: availableParallelism(),
      makeFiles: () => files,
      imageRoot,
      beforeRead,
      mapReadPath: (file) => mapLessonFile(mounts, commandLine(), file),
      translateHint: context.translateServerTexts,
      missingCommandHint: (name, isTyped) => missingCommandHint(context, name, files.list('/usr/bin'), isTyped),
      mapCommandName: plainToolName,
      wrapMappedProgram: createHiddenProgramNote(context),
      lineHints: {
        startLine(line) {
          for (const hint of pathHints) hint.startLine(line);
        },
        endLine: (exitCode) => pathHints.map((hint) => hint.endLine(exitCode)).find((text) => text !== undefined),
      },
      outputObserver,
      checkTypedPath(word, workingFolder, command) {
        const verdict =
          checkCmdVariables(context.t, word, command) ??
          (['echo', 'printf'].includes(command) ? undefined : checkTypedPath(context.t, files, word, workingFolder));
        // After -c, nobody is there to correct the line.
        return context.isInteractive || verdict?.kind === 'replace' ? verdict : undefined;
      },
      nativeProgram: (file, firstLine) => nativeProgram(context, file, firstLine),
    },
  );
}

/** In a container, curl trusts no authority by itself. Here it reaches real servers. */
function trustingPublicAuthorities(tls: Tls): Tls {
  return {
    ...tls,
    connect: async (connection, options) =>
      tls.connect(connection, {
        ...options,
        authoritiesPem: options?.authoritiesPem ?? (await computerAuthorities()),
      }),
  };
}

/** The shell does not inherit CURL_CA_BUNDLE, because it can't see that file. */
async function computerAuthorities(): Promise<string> {
  const bundle = await readFile(process.env['CURL_CA_BUNDLE'] ?? '', 'latin1').catch(() => '');
  return [...trustedAuthorities(process.env), bundle].join('\n');
}
