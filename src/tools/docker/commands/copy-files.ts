import { createTarReader, decodeBase64, decodeText } from '../../../base/index.ts';
import { flag, type HttpAnswer } from '../../shared/index.ts';
import { type Docker, dockerCommand } from '../docker-command.ts';
import { ifFound } from '../engine-client.ts';
import { packEntries, listTree, readEntries } from '../input/pack-files.ts';
import { decimalSize } from '../output/human-units.ts';
import { checkOutputFolder } from '../output/output-folder.ts';

/** A path in a container, or on this machine if the container is empty. */
interface Place {
  readonly container: string;
  readonly path: string;
}

export const cpCommand = dockerCommand({
  summary: 'Copy files/folders between a container and the local filesystem',
  usage: 'CONTAINER:SRC_PATH DEST_PATH|-\n\tdocker cp [OPTIONS] SRC_PATH|- CONTAINER:DEST_PATH',
  count: [2, 2],
  flags: { quiet: flag.boolean('Suppress progress output during copy', { short: 'q' }) },
  async run(docker, { quiet }, args) {
    const { files, output } = docker.machine;
    if (args.includes('')) throw new Error(`${args[0] === '' ? 'source' : 'destination'} can not be empty`);
    const [from, to] = args.map((text): Place => {
      const [container = '', path] = text.split(/:(.*)/s);
      return path === undefined || files.isAbsolute(text) || text.startsWith('.')
        ? { container: '', path: text }
        : { container, path };
    }) as [Place, Place];
    if (from.container !== '' && to.container !== '') throw new Error('copying between containers is not supported');
    if (from.container === '' && to.container === '') throw new Error('must specify at least one container source');
    const bytes = await (to.container === '' ? copyOut(docker, from, to.path) : copyIn(docker, from.path, to));
    if (output.isTerminal && !quiet && to.path !== '-')
      await docker.warn(
        `Successfully copied ${decimalSize(bytes)} to ${to.container === '' ? files.resolve(to.path) : args[1]}`,
      );
  },
});

async function copyIn({ engine, machine }: Docker, source: string, { container, path }: Place): Promise<number> {
  const address = `/containers/${container}/archive`;
  const put = async (folder: string, body: Uint8Array) => {
    await engine.json('PUT', address, { query: { path: folder, noOverwriteDirNonDir: true }, body });
    return body.length;
  };
  if (source === '-') return put(path, await machine.input.readAll());
  const isFolder = (await machine.files.stat(await machine.files.realPath(source)))?.isFolder === true;
  const stat = async (at: string) => ifFound(engine.open('HEAD', address, { query: { path: at } }).then(statOf));
  const first = await stat(path);
  const target = first?.linkTarget || path;
  const there = target === path ? first : await stat(target);
  checkKinds(isFolder, there, target);
  const ownName = meansContents(source) ? '' : lastName(machine.files.resolve(source));
  const entries = await readEntries(
    machine.files,
    await listTree(machine, source, there?.isFolder ? ownName : lastName(target)),
  );
  return put(there?.isFolder ? target : target.replace(/\/?[^/]*\/*$/, '') || '/', packEntries(entries));
}

async function copyOut(docker: Docker, { container, path }: Place, target: string): Promise<number> {
  const { files, output } = docker.machine;
  await checkOutputFolder(files, target);
  const answer = await docker.engine.open('GET', `/containers/${container}/archive`, { query: { path } });
  const there = await files.stat(target);
  checkKinds(statOf(answer).isFolder, there, target);
  const reader = createTarReader(async ({ name, type, data, mode }) => {
    const parts = name.split('/').slice(there?.isFolder ? 0 : 1);
    // The container chooses these names. None may lead out of the target, on any system.
    if (parts.some((part) => part === '..' || part.includes('\\'))) throw new Error(`invalid entry name "${name}"`);
    const file = files.join(target, ...parts);
    const isLink = (await files.linkTarget(file)) !== undefined;
    if (isLink && parts.some((part) => part !== '' && part !== '.'))
      throw new Error(docker.machine.errors.t('{0} is a symbolic link. Remove it, or copy to another folder', file));
    if (type === 'link')
      await docker.warn(docker.machine.errors.t("WARNING: Drydock's docker does not copy the symbolic link {0}", name));
    else
      await (type === 'folder'
        ? files.makeFolder(file)
        : files.write(file, data, mode & 0o777, isLink ? 'content' : 'name'));
  });
  let bytes = 0;
  for await (const chunk of answer.body) {
    bytes += chunk.length;
    await (target === '-' ? output : reader).write(chunk);
  }
  reader.end();
  return bytes;
}

function checkKinds(isFolder: boolean, there: { readonly isFolder: boolean } | undefined, target: string): void {
  if (isFolder && there?.isFolder === false) throw new Error('cannot copy directory');
  if (!isFolder && there === undefined && /[\\/]$/.test(target)) throw new Error('no such directory');
}

function statOf({ headers }: HttpAnswer): { readonly isFolder: boolean; readonly linkTarget: string } {
  const text = decodeText(decodeBase64(headers['x-docker-container-path-stat'] ?? '') ?? new Uint8Array());
  const { mode, linkTarget } = JSON.parse(text) as { mode: number; linkTarget: string };
  return { isFolder: mode >= 2 ** 31, linkTarget }; // Go: fs.ModeDir
}

/** `folder/.` means what is in the folder. */
const meansContents = (path: string) => /(^|[\\/])\.$/.test(path);
const lastName = (path: string) => path.split(/[\\/]/).findLast((part) => part !== '') ?? '';
