import type { Pod } from '../../../kubernetes/api/index.ts';
import { cleanPath, createTarReader, tarEnd, writeEntry } from '../../../base/index.ts';
import { type Call, command } from '../command-line/command.ts';
import { boolean, type Files, integer, type Output, readBy, text } from '../../shared/index.ts';
import { CommandError } from '../errors.ts';
import { findContainer, podPath } from '../resources/pods.ts';
import { joinProcess, type ProcessStreams } from '../server/process-streams.ts';
import { refuseCompleted } from './exec.ts';

const cpFlags = {
  container: text('The container', { short: 'c', completes: 'container' }),
  'no-preserve': boolean('Files in the container get its own owner and rights'),
  retries: integer('How often to continue a broken copy from a container; below 0: always'),
  ...readBy({ connect, copyToPod, copyFromPod }),
};

export const cp = command({
  name: 'cp',
  summary: 'Copy files and folders to and from containers',
  usage: '<file-spec-src> <file-spec-dest>',
  description: 'Copy files and folders to and from containers. The container needs the program tar.',
  examples: [
    ['Copy a file into the pod web', 'kubectl cp index.html web:/usr/share/nginx/html/'],
    ['Copy a file from the pod web', 'kubectl cp web:/etc/nginx/nginx.conf nginx.conf'],
    ['A folder, to a pod of another namespace', 'kubectl cp site shop/web:/tmp/site -c nginx'],
  ],
  flags: cpFlags,
  async run(call, { copyFromPod, copyToPod }) {
    if (call.args.length !== 2) throw new Error('source and destination are required');
    const isWindows = call.kubectl.machine.platform === 'win32';
    const [from, to] = call.args.map((arg) => readPlace(arg, isWindows)) as [Place, Place];
    if (from.pod !== undefined && to.pod !== undefined)
      throw new Error('one of src or dest must be a local file specification');
    if (from.file === '' || to.file === '') throw new Error('filepath can not be empty');
    if (from.pod !== undefined) await copyFromPod(call, { ...from, pod: from.pod }, to.file);
    else if (to.pod !== undefined) await copyToPod(call, from.file, { ...to, pod: to.pod });
    else throw new Error('one of src or dest must be a remote file specification');
  },
});

type CopyCall = Call<typeof cpFlags>;

interface Place {
  readonly namespace?: string;
  /** The pod's name; undefined for a file on this computer. */
  readonly pod: string | undefined;
  readonly file: string;
}

type PodPlace = Place & { readonly pod: string };

/** Reads `[[namespace/]pod:]path`. On Windows, `C:\web` is a path, not a pod. */
function readPlace(text: string, isWindows: boolean): Place {
  const trimmed = text.length > 1 ? text.replace(/\/$/, '') : text;
  const colon = isWindows && /^[a-z]:[\\/]/i.test(text) ? -1 : trimmed.indexOf(':');
  if (colon < 0) return { pod: undefined, file: trimmed };
  const names = trimmed.slice(0, colon).split('/');
  if (colon === 0 || names.length > 2)
    throw new Error('filespec must match the canonical format: [[namespace/]pod:]file/path');
  const file = trimmed.slice(colon + 1).replaceAll('\\', '/');
  const [first = '', second] = names;
  return second === undefined ? { pod: first, file } : { namespace: first, pod: second, file };
}

/** Returns a function that runs a program in the container. */
async function connect(
  { container: containerName }: CopyCall['flags'],
  { kubectl }: CopyCall,
  { namespace = kubectl.namespace, pod: name }: PodPlace,
  errors: Output,
) {
  const path = podPath({ metadata: { namespace, name } } as Pod);
  const pod = await kubectl.api.get<Pod>(path);
  refuseCompleted(pod, 'exec into');
  const { container } = await findContainer(pod, containerName, errors);
  return (line: readonly string[], streams: ProcessStreams) =>
    joinProcess(kubectl, `${path}/exec`, { command: line, container: container.name }, streams);
}

async function copyToPod(
  { 'no-preserve': noPreserve, connect }: CopyCall['flags'],
  call: CopyCall,
  file: string,
  to: PodPlace,
): Promise<void> {
  const { kubectl } = call;
  const { output, errors, files } = kubectl.machine;
  if ((await files.stat(file)) === undefined) throw new Error(`${file} doesn't exist in local filesystem`);
  const run = await connect(call, to, errors);
  const ignored = { write: async () => undefined };
  const isFolder = await run(['test', '-d', to.file], { stdout: ignored, stderr: ignored }).then(
    () => true,
    (error: unknown) => {
      if (error instanceof CommandError) return false;
      throw error;
    },
  );
  const base = file.split(/[\\/]/).at(-1) ?? '';
  const path = cleanPath(isFolder ? `${to.file}/${base}` : to.file);
  const slash = path.lastIndexOf('/');
  const folder = slash < 0 ? '.' : path.slice(0, slash) || '/';
  const preserve = noPreserve ? ['--no-same-permissions', '--no-same-owner'] : [];
  await run(['tar', ...preserve, '-xmf', '-', '-C', folder], {
    stdin: { chunks: () => archiveOf(files, file, path.slice(slash + 1) || '.') },
    stdout: output,
    stderr: errors,
  });
}

/** A file or folder as a tar archive. Only empty folders have an entry of their own. Links stay links. */
export async function* archiveOf(files: Files, file: string, name: string): AsyncIterable<Uint8Array> {
  yield* entriesOf(files, file, name);
  yield tarEnd;
}

async function* entriesOf(files: Files, path: string, name: string): AsyncIterable<Uint8Array> {
  const target = await files.linkTarget(path);
  if (target !== undefined) {
    // Links on Windows contain backslashes. A container doesn't understand them.
    const entry = { name, type: 'link', mode: 0o777, modifiedMs: 0, data: new Uint8Array() } as const;
    return yield writeEntry({ ...entry, target: target.replaceAll('\\', '/') });
  }
  const facts = await files.stat(path);
  if (facts === undefined) return; // deleted meanwhile
  const inside = facts.isFolder ? await files.list(path) : [];
  if (!facts.isFolder) yield writeEntry({ ...facts, name, type: 'file', data: await files.read(path) });
  else if (inside.length === 0) yield writeEntry({ ...facts, name, type: 'folder', data: new Uint8Array() });
  for (const item of inside) yield* entriesOf(files, files.join(path, item), `${name}/${item}`);
}

async function copyFromPod(
  { retries, connect }: CopyCall['flags'],
  call: CopyCall,
  from: PodPlace,
  to: string,
): Promise<void> {
  const { kubectl } = call;
  const { output, files } = kubectl.machine;
  const run = await connect(call, from, output);
  const prefix = cleanPath(from.file).replace(/^(\.\.?(\/|$)|\/)+/, '');
  let hasWarned = false;
  // On Windows a backslash separates folders too. Without this, `a\..\..\evil.bat` would leave the target folder.
  const isWindows = kubectl.machine.platform === 'win32';
  const reader = createTarReader(async ({ name: written, type, data, target }) => {
    const name = isWindows ? written.replaceAll('\\', '/') : written;
    if (!name.startsWith(prefix)) throw new Error('tar contents corrupted');
    const inside = cleanPath(name.slice(prefix.length).replace(/^\/+/, ''));
    const path = inside === '.' ? to : files.join(to, inside);
    if (/^\.\.(\/|$)/.test(inside) || (isWindows && inside.includes(':')))
      return kubectl.tell(`warning: file ${JSON.stringify(path)} is outside target destination, skipping`);
    if (type === 'link') {
      const hint = ` (consider using "kubectl exec -n ${JSON.stringify(from.namespace ?? '')} ${JSON.stringify(from.pod)} -- tar cf - ${JSON.stringify(from.file)} | tar xf -")`;
      await kubectl.tell(
        `warning: skipping symlink: ${JSON.stringify(path)} -> ${JSON.stringify(target)}${hasWarned ? '' : hint}`,
      );
      hasWarned = true;
      return;
    }
    await files.makeFolder(type === 'folder' ? path : files.join(path, '..'));
    if (type === 'file') await files.write(path, data);
  });
  let bytes = 0;
  const stdout = {
    async write(data: string | Uint8Array) {
      bytes += data.length;
      await reader.write(data as Uint8Array);
    },
  };
  for (let tries = 1; ; tries++) {
    const line =
      retries === 0
        ? ['tar', 'cf', '-', from.file]
        : ['sh', '-c', `tar cf - '${from.file.replaceAll("'", "'\\''")}' | tail -c+${bytes + 1}`];
    try {
      await run(line, { stdout, stderr: output });
      break;
    } catch (error) {
      if (error instanceof CommandError || (retries >= 0 && tries > retries)) throw error;
      await kubectl.print(`Resuming copy at ${bytes} bytes, retry ${tries}/${retries}`);
    }
  }
  reader.end();
}
