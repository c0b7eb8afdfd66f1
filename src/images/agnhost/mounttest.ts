import { decodeText, encodeText, goQuote, parseBool } from '../../base/index.ts';
import { FileError, type FileSystemNode, fileSystemTypeAt, type Process } from '../../linux/kernel/index.ts';
import { defineSubcommand, flag, modeText, UsageError } from '../../linux/lib/index.ts';

/** Prints a fact about a path. Resolves with false if it printed an error instead. */
type Check = (process: Process, path: string) => Promise<boolean>;

const newFileContent = 'mount-tester new file\n';
const pollMs = 2000;
/** The numbers of statfs(2). tmpfs is printed by name. */
const magicNumbers: ReadonlyMap<string, number> = new Map([
  ['ext4', 0xef53],
  ['nfs4', 0x6969],
  ['overlay', 0x794c7630],
  ['proc', 0x9fa0],
  ['sysfs', 0x62656572],
]);

/** agnhost mounttest: writes files, and prints their modes, owners and contents. The order of the flags is irrelevant. */
export const mounttest = defineSubcommand({
  summary: 'Write files, and print their modes, owners and contents',
  flags: {
    typeOf: flag.text('--fs_type PATH', 'Print the type of its file system'),
    new0644: flag.text('--new_file_0644 PATH', 'Write a file with the mode 0644, and read it'),
    new0666: flag.text('--new_file_0666 PATH', 'Write a file with the mode 0666, and read it'),
    new0660: flag.text('--new_file_0660 PATH', 'Write a file with the mode 0660, and read it'),
    new0777: flag.text('--new_file_0777 PATH', 'Write a file with the mode 0777, and read it'),
    modeOf: flag.text('--file_mode PATH', 'Print its type and permissions'),
    permissionsOf: flag.text('--file_perm PATH', 'Print its permissions'),
    ownerOf: flag.text('--file_owner PATH', 'Print its user and group IDs'),
    contentOf: flag.text('--file_content PATH', 'Print its content'),
    polled: flag.text('--file_content_in_loop PATH', 'Print its content every two seconds'),
    retryTime: flag.text('--retry_time SECONDS', 'How long that loop runs (default: 180)'),
    breaks: flag.text(
      '--break_on_expected_content [BOOL]',
      'End the loop once the file holds what --new_file_* writes (default: true)',
    ),
  },
  async run(
    process,
    {
      typeOf,
      new0644,
      new0666,
      new0660,
      new0777,
      modeOf,
      permissionsOf,
      ownerOf,
      contentOf,
      polled,
      retryTime,
      breaks,
    },
    [extra],
  ) {
    const seconds = retryTime ?? '180';
    const stopsOnMatch = parseBool(breaks || 'true');
    if (extra !== undefined) throw new UsageError(`unexpected argument '${extra}'`);
    if (!/^[-+]?\d+$/.test(seconds)) throw new UsageError(`--retry_time needs a number of seconds, not '${seconds}'`);
    if (stopsOnMatch === undefined) throw new UsageError('--break_on_expected_content needs true or false');
    const checks: readonly (readonly [string | undefined, Check])[] = [
      [typeOf, printType],
      [new0644, writeAndRead(0o644)],
      [new0666, writeAndRead(0o666)],
      [new0660, writeAndRead(0o660)],
      [new0777, writeAndRead(0o777)],
      [modeOf, printMode],
      [permissionsOf, printPermissions],
      [ownerOf, printOwner],
      [contentOf, printContent],
      [polled, pollContent(Number(seconds) * 1000, stopsOnMatch)],
    ];
    let exitCode = 0;
    for (const [path, check] of checks) if (path && !(await check(process, path))) exitCode = 1;
    return exitCode;
  },
});

/** Prints the result of `action`, or else the line that `describe` makes of its FileError. */
async function report(process: Process, action: () => string, describe: (cause: string) => string): Promise<boolean> {
  try {
    await process.print(action());
    return true;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    await process.print(`${describe(error.message.toLowerCase())}\n`);
    return false;
  }
}

const printType: Check = (process, path) => {
  const typeLine = (): string => {
    const type = fileSystemTypeAt(process.system, process.path(path));
    return `mount type of ${goQuote(path)}: ${magicNumbers.get(type) ?? type}\n`;
  };
  return report(process, typeLine, (cause) => `error from statfs(${goQuote(path)}): ${cause}`);
};

function printStat(format: (name: string, node: FileSystemNode) => string): Check {
  return (process, path) =>
    report(
      process,
      () => format(goQuote(path), process.system.files.get(process.path(path)).node),
      (cause) => `error from Stat(${goQuote(path)}): stat ${path}: ${cause}`,
    );
}

const printMode = printStat((name, node) => `mode of file ${name}: ${goModePrefix(node)}${permissions(node)}\n`);
const printPermissions = printStat((name, node) => `perms of file ${name}: -${permissions(node)}\n`);
const printOwner = printStat(
  (name, { uid = 0, gid = 0 }) => `owner UID of ${name}: ${uid}\nowner GID of ${name}: ${gid}\n`,
);

const permissions = (node: FileSystemNode): string =>
  modeText(node).slice(1).replace(/[st]/g, 'x').replace(/[ST]/g, '-');

/** Unlike ls, Go puts the setuid, setgid and sticky bits before the permissions. */
function goModePrefix(node: FileSystemNode): string {
  if (node.kind !== 'file' && node.kind !== 'folder') return 'Dc';
  const special = [...'ugt'].filter((_, index) => (node.mode & (0o4000 >> index)) !== 0).join('');
  return (node.kind === 'folder' ? 'd' : '') + special || '-';
}

const read = (process: Process, path: string): string => decodeText(process.system.files.readFile(process.path(path)));
const contentLine = (path: string, content: string): string => `content of file ${goQuote(path)}: ${content}\n`;

const printContent: Check = (process, path) =>
  report(
    process,
    () => contentLine(path, read(process, path)),
    (cause) => `error reading file content for ${goQuote(path)}: open ${path}: ${cause}`,
  );

function writeAndRead(mode: number): Check {
  return (process, path) => {
    const write = (): string => {
      process.system.files.writeFile(process.path(path), encodeText(newFileContent), mode);
      return contentLine(path, read(process, path));
    };
    return report(process, write, (cause) => `error writing new file ${goQuote(path)}: open ${path}: ${cause}`);
  };
}

/** With `stopsOnMatch`, it ends as soon as the file holds what --new_file_* writes. Only the last read has to succeed. */
function pollContent(durationMs: number, stopsOnMatch: boolean): Check {
  return async (process, path) => {
    const endMs = process.system.nowMs() + durationMs;
    let content = '';
    let wasRead = true;
    const readAgain = (): string => {
      content = read(process, path);
      return contentLine(path, content);
    };
    const describe = (cause: string): string => `Error reading file ${path}: open ${path}: ${cause}, retrying`;
    while (process.system.nowMs() < endMs) {
      wasRead = await report(process, readAgain, describe);
      if (wasRead && stopsOnMatch) {
        if (content === newFileContent) break;
        await process.print(`Unexpected content. Expected: ${newFileContent}. Retrying`);
      }
      await process.sleep(pollMs);
    }
    return wasRead;
  };
}
