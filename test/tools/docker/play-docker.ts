import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root } from '../../../scripts/root.ts';
import { writeTerminalFiles } from '../../../src/editor/extension/views/terminal/terminal-files.ts';
import { needs } from '../../support/needs.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { runLineHere, type Shell } from '../../support/run-here.ts';
import { type Exchange, normalise, parseTranscript, runCommand } from '../kubectl/transcript.ts';
import { type Program, sharedCacheFolder } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** The paths of the real programs. */
export interface RealDocker {
  readonly docker: string;
  readonly compose: string | undefined;
}

const folderOfTranscripts = path.join(root, 'test', 'tools', 'docker', 'transcripts');

export const dockerTranscripts = readdirSync(folderOfTranscripts).map((entry) => {
  const file = path.join(folderOfTranscripts, entry);
  return { name: path.basename(entry, '.txt'), file, ...parseTranscript(readFileSync(file, 'utf8')) };
});

/** The transcripts are written for GNU's tools. */
export const needsGnuTools = needs(
  spawnSync('bash', ['-c', 'sed --version && type curl script']).status === 0,
  'bash, GNU sed, curl and script',
);

/** Plays commands in a new lab, through the terminals' shims. Returns them with what they have printed. */
export async function playDocker(
  program: Program,
  exchanges: readonly Exchange[],
  real?: RealDocker,
): Promise<readonly Exchange[]> {
  const home = temporaryFolder();
  const cluster = await spawnLab(program, home, ['--memory', '--nodes', '1']);
  try {
    const shell = await openShell(program, home, cluster.kubeconfig, real);
    const port = await freePort(); // takes the place of the documents' 8888
    const played: Exchange[] = [];
    for (const { command } of exchanges) {
      const line = command.replaceAll('8888', port);
      const output =
        (real === undefined ? await runLineHere(line, shell) : undefined) ?? (await runCommand(line, shell));
      const stable = output.replaceAll(home, '<home>').replace(new RegExp(`\\b${port}\\b`, 'g'), '8888');
      played.push({ command, output: withoutChance(stable), outputByVersion: {} });
    }
    return played;
  } finally {
    await cluster.stop();
  }
}

async function openShell({ cliPath }: Program, home: string, kubeconfig: string, real?: RealDocker): Promise<Shell> {
  const [bin, cwd, plugins] = [path.join(home, 'bin'), path.join(home, 'shop'), path.join(home, '.docker/cli-plugins')];
  await writeTerminalFiles(path.join(root, 'media', 'terminal'), bin);
  for (const folder of [cwd, plugins]) await mkdir(folder, { recursive: true });
  const env = {
    PATH: `${bin}:${process.env['PATH']}`,
    HOME: home,
    XDG_CACHE_HOME: sharedCacheFolder,
    TZ: 'UTC',
    KUBECONFIG: kubeconfig,
    DRYDOCK_KUBECONFIG: kubeconfig,
    DRYDOCK_BIN: bin,
    DRYDOCK_NODE: process.execPath,
    DRYDOCK_PROGRAMS: path.dirname(cliPath),
    DRYDOCK_DOCKER: real?.docker ?? '',
    // The user's own Docker, which no command may use.
    DOCKER_HOST: 'tcp://127.0.0.1:1',
    DOCKER_CONTEXT: 'production',
  };
  if (real === undefined) return { cwd, env };
  if (real.compose !== undefined) await symlink(real.compose, path.join(plugins, 'docker-compose'));
  // The shim always uses our login, but the transcripts need the real one's texts.
  const variables = execFileSync(process.execPath, [cliPath, 'docker-env'], { env, encoding: 'utf8' });
  const login = `#!/bin/sh\nif [ "$1" = login ]; then\n${variables}exec "$DRYDOCK_DOCKER" "$@"\nfi\n`;
  await writeFile(path.join(bin, 'docker'), login + readFileSync(path.join(bin, 'docker'), 'utf8'));
  return { cwd, env };
}

/** A port of 127.0.0.1 that nothing has now. */
export async function freePort(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return String(port);
}

/** Replaces what differs from run to run, or with the lab's images, and our hints and the notes about BuildKit. */
function withoutChance(text: string): string {
  const plain = stripVTControlCharacters(text)
    .replaceAll(process.versions.node, '<version>')
    .replace(/^.*configured to build using Bake.*\n/gm, '')
    .replace(/^hint: .*\n/gm, '')
    .replace(/^DEPRECATED: The legacy builder.*\n.*\n.*\n\n/gm, '')
    .replace(/^time=".*?" level=warning msg=(".*")$/gm, (_, quoted: string) => `WARN[0000] ${JSON.parse(quoted)}`)
    .replace(/(Sending build context to Docker daemon)[^\n]*/g, '$1')
    // The real docker lists the repositories of one image in the order of a Go map.
    .replace(/^\S+ +\S+ +([0-9a-f]{12}) .*\n(?:\S+ +\S+ +\1 .*\n)+/gm, (rows) => rows.split(/^/m).sort().join(''));
  return (
    normalise(plain)
      .replace(/\b[0-9a-f]{12}\b/g, '<short-id>')
      .replace(
        /Less than a second|About an? (minute|hour)|\b\d+ (seconds?|minutes|hours|days|weeks|months|years)/g,
        '<a while>',
      )
      .replace(/\b[1-9][\d.]*[kM]?B\b|(?<= size: )\d+/g, '<size>')
      .replace(/^((?:<short-id>: |<missing> |[dD]eleted: ).*\n)\1+/gm, '$1')
      // Compose works on several things at once. Each thing's own lines keep their order.
      .replace(/(?:^ (?:Container|Network|Volume|Image) .*\n)+/gm, (block) => {
        const subject = (line: string) => line.split('  ')[0] as string;
        return block
          .split(/^/m)
          .sort((a, b) => subject(a).localeCompare(subject(b)))
          .join('');
      })
      .replace(/\n+$/, '\n')
      .replace(/^\n$/, '')
  );
}
