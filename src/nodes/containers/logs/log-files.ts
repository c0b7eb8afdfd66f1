import { concatBytes, encodeText } from '../../../base/index.ts';
import { formatLogTime } from '../../../linux/lib/index.ts';
import type { ContainerState, PodSandboxConfig } from '../cri.ts';
import { FileError, FileSystem, folderName, Volume } from '../../../linux/kernel/index.ts';
import type { ContainerLog } from './container-log.ts';
import type { LogRecord } from './log-records.ts';

/** A file that is longer begins again, as if it had been rotated. A new one begins with less than half of this. */
const fileBytesMax = 128 * 1024;
const newline = 10;

type Named = Pick<ContainerState, 'id' | 'name' | 'attempt'>;

/**
 * The logs of a node's containers as files, for log agents: the folders `pods` and `containers` of /var/log. They exist
 * only on nodes where a pod has mounted them. Kubernetes: the CRI log format, and the kubelet's legacy symlinks.
 */
export class LogFiles {
  readonly volume = new Volume();
  private readonly files: FileSystem;
  /** The file and the link of each container, by its id. */
  private readonly paths = new Map<string, readonly [file: string, link: string]>();

  constructor(nowMs: () => number) {
    this.files = new FileSystem(this.volume, new Map(), nowMs);
    for (const folder of ['/pods', '/containers']) this.files.makeFolder(folder);
  }

  /** Writes a container's newest lines, and all that follow. */
  add(pod: PodSandboxConfig, { id, name, attempt }: Named, log: ContainerLog): void {
    const { files, volume } = this;
    // A name may be longer here than a file's name can be.
    const podName = pod.name.slice(0, 50);
    const path = `/pods/${pod.namespace}_${podName}_${pod.uid}/${name}/${attempt}.log`;
    const link = `/containers/${podName}_${pod.namespace}_${name}-${id}.log`;
    unlessFull(() => {
      files.makeFolders(folderName(path));
      const { node } = files.open(path, { write: true, create: true, truncate: true, mode: 0o640 });
      if (node.kind !== 'file') return;
      this.paths.set(id, [path, link]);
      files.makeLink(`/var/log${path}`, link);
      log.follow(fileBytesMax / 2, (record) =>
        unlessFull(() => {
          if (node.lengthBytes > fileBytesMax) volume.truncate(node, 0, record.timeMs);
          if (this.paths.has(id)) volume.writeAt(node, node.lengthBytes, criLines(record), record.timeMs);
        }),
      );
    });
  }

  /** Removes a container's files, and the folders that are empty then. */
  remove(id: string): void {
    const [path, link] = this.paths.get(id) ?? [];
    if (path === undefined || link === undefined) return;
    this.paths.delete(id);
    for (const each of [link, path, folderName(path), folderName(folderName(path))]) {
      const node = this.files.find(each, false)?.node;
      if (node !== undefined && (node.kind !== 'folder' || node.entries.size === 0)) this.files.remove(each);
    }
  }
}

/** If the node's disk is full, lines are missing in the files. The containers go on. */
function unlessFull(write: () => void): void {
  try {
    write();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
  }
}

/** Each line has its time, its stream, and F if it is complete or P if it goes on. */
function criLines({ timeMs, stream, bytes }: LogRecord): Uint8Array {
  const isWhole = bytes.at(-1) === newline;
  const head = encodeText(`${formatLogTime(timeMs)} ${stream} ${isWhole ? 'F' : 'P'} `);
  if (!isWhole) return concatBytes([head, bytes, Uint8Array.of(newline)]);
  const parts: Uint8Array[] = [];
  for (let start = 0, size = 0; start < bytes.length && size < fileBytesMax;) {
    const end = bytes.indexOf(newline, start) + 1;
    parts.push(head, bytes.subarray(start, end));
    size += head.length + end - start;
    start = end;
  }
  return concatBytes(parts);
}
