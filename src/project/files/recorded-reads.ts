import type { Files } from '../../tools/shared/index.ts';

/** What a rendering has asked of the disk. */
export interface RecordedReads {
  /** Records each question with its answer. */
  readonly files: Files;
  /** The files that were read, or were tried. */
  readonly paths: ReadonlySet<string>;
  /** Asks again. It compares contents, because two saves may have one size and time. */
  isCurrent(): Promise<boolean>;
}

/** Wraps files, so that one can tell later whether a rendering would be the same. */
export function recordReads(disk: Files): RecordedReads {
  const checks = new Map<string, () => Promise<boolean>>();
  const paths = new Set<string>();
  const recorded =
    <T>(name: string, ask: (path: string) => Promise<T>, isSame: (one: T, other: T) => boolean) =>
    (path: string): Promise<T> => {
      const answer = ask(path);
      const check = async (): Promise<boolean> => {
        const [before, now] = await Promise.allSettled([answer, ask(path)]);
        return before.status === 'fulfilled' && now.status === 'fulfilled'
          ? isSame(before.value, now.value)
          : before.status === now.status;
      };
      const key = `${name} ${path}`;
      if (!checks.has(key)) checks.set(key, check);
      if (name === 'read') paths.add(disk.resolve(path));
      return answer;
    };
  const files: Files = {
    ...disk,
    read: recorded(
      'read',
      (path) => disk.read(path),
      (one, other) => Buffer.compare(one, other) === 0,
    ),
    list: recorded(
      'list',
      (path) => disk.list(path),
      (one, other) => one.join('/') === other.join('/'),
    ),
    stat: recorded(
      'stat',
      (path) => disk.stat(path),
      (one, other) => one?.isFolder === other?.isFolder,
    ),
    realPath: recorded(
      'realPath',
      (path) => disk.realPath(path),
      (one, other) => one === other,
    ),
  };
  return {
    files,
    paths,
    isCurrent: async () => (await Promise.all([...checks.values()].map((check) => check()))).every(Boolean),
  };
}
