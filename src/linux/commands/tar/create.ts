import { tarEnd, type TarHeader, tarPadding, writeTarHeader } from '../../../base/index.ts';
import { mayRead } from '../../kernel/files/file-rights.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import { joinPath, withoutEndSlashes } from '../../kernel/files/path.ts';
import type { FileHandle } from '../../kernel/process/open-file.ts';
import { openPath } from '../../kernel/process/open-path.ts';
import { accountNames } from '../../lib/account-names.ts';
import { takeStep } from '../../lib/cpu-and-memory.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { modeOf } from '../../lib/file-operands.ts';
import { chunksOf } from '../../lib/input.ts';
import { partLength } from '../../lib/long-bytes.ts';
import { writeTo } from '../../lib/output.ts';
import { UsageError } from '../../lib/command/index.ts';
import { replaceFile } from '../../lib/replace-file.ts';
import { isSameFile } from '../../lib/same-file.ts';
import { recoded } from '../../lib/zlib.ts';
import { pathBelow, type TarRun } from './run.ts';

interface Member {
  readonly path: string;
  /** Its name as the user wrote it. */
  readonly shown: string;
  readonly header: TarHeader;
}

/** `tar c`. If it finds nothing to store, an existing archive stays. Throws FileError and UsageError. */
export async function createArchive(run: TarRun): Promise<void> {
  const { process, settings, archive } = run;
  if (run.operands.length === 0) throw new UsageError('Cowardly refusing to create an empty archive');
  const members = await findMembers(run);
  if (members.length === 0 && archive !== '-' && process.system.files.find(process.path(archive))?.node.kind === 'file')
    return run.fail(`${archive}: nothing to store; not overwritten`);
  const plain = blocksOf(run, members);
  const blocks = settings.isZipped ? recoded(process, plain, 'compress') : plain;
  if (archive === '-') for await (const block of blocks) await process.write(1, block);
  else
    await replaceFile(process, archive, async (file) => {
      for await (const block of blocks) await writeTo(process, file, block);
    });
}

async function findMembers(run: TarRun): Promise<readonly Member[]> {
  const { process, settings, archive } = run;
  const { files } = process.system;
  const accounts = settings.hasNumericOwners ? undefined : accountNames(process);
  const members: Member[] = [];
  const visit = (path: string, name: string, above: readonly string[]): Promise<void> =>
    run.attempt(name, 'stat', async () => {
      if (await run.isExcluded(name)) return;
      if (above.length > 0 && settings.followsLinks && !hasBusybox(process) && files.find(path) === undefined) {
        run.hasMissedFile = true;
        return void (await process.complain(`tar: ${name}: File removed before we read it`));
      }
      const { node, path: realPath } = files.get(path, settings.followsLinks);
      if (node.kind === 'device') return void (await process.complain(`tar: ${name}: special file ignored`));
      if (node.kind === 'file' && isSameFile(process, path, archive === '-' ? 1 : archive))
        return void (await process.complain(`tar: ${name}: file is the archive; not dumped`));
      if (above.includes(realPath)) throw new FileError('ELOOP');
      await run.attempt(name, 'open', async () => {
        if (node.kind !== 'link') files.checkAccess(path, mayRead);
        const { uid = 0, gid = 0 } = node;
        const marked = (text: string): string => (node.kind === 'folder' ? joinPath(text, '') : text);
        const header = {
          name: marked(await run.relativeName(name)),
          flag: { folder: '5', link: '2', file: '0' }[node.kind],
          sizeBytes: node.kind === 'file' ? node.lengthBytes : 0,
          mode: modeOf(node),
          modifiedMs: node.modifiedAtMs,
          target: node.kind === 'link' ? node.target : '',
          owner: { uid, gid, user: accounts?.user(uid) ?? '', group: accounts?.group(gid) ?? '' },
        };
        members.push({ path, shown: marked(name), header });
        if (node.kind === 'folder')
          for (const child of files.list(path))
            await visit(joinPath(path, child), joinPath(name, child), [...above, realPath]);
      });
    });
  for (const operand of run.operands) {
    const name = withoutEndSlashes(operand.name) || operand.name;
    await visit(pathBelow(operand.folder, name), name, []);
  }
  return members;
}

async function* blocksOf(run: TarRun, members: readonly Member[]): AsyncGenerator<Uint8Array> {
  for (const { path, shown, header } of members) {
    await run.list({ ...header, name: shown });
    let file = undefined as FileHandle | undefined;
    await run.attempt(shown, 'open', () => {
      if (header.flag === '0') file = openPath(run.process, path, 'read') as FileHandle;
    });
    if (header.flag !== '0') yield writeTarHeader(header, 'gnu');
    try {
      if (file !== undefined) yield* fileBlocks(run, header, file);
    } finally {
      file?.release();
    }
  }
  yield tarEnd.slice(); // the receiver may keep and change its bytes
}

async function* fileBlocks(run: TarRun, header: TarHeader, file: FileHandle): AsyncGenerator<Uint8Array> {
  const generated = file.node.generate?.().slice();
  const sizeBytes = generated?.length ?? file.node.lengthBytes;
  yield writeTarHeader({ ...header, sizeBytes }, 'gnu');
  let left = sizeBytes;
  for await (const chunk of generated ? [generated] : chunksOf(run.process, file, { bytesMax: sizeBytes })) {
    left -= chunk.length;
    yield chunk;
  }
  if (left > 0) await run.fail(`${header.name}: File shrank by ${left} bytes; padding with zeros`);
  for (; left > 0; left -= partLength) {
    await takeStep(run.process);
    yield new Uint8Array(Math.min(left, partLength));
  }
  yield tarPadding(sizeBytes);
}
