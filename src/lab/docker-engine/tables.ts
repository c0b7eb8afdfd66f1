import { decodeText, encodeText, serverText } from '../../base/index.ts';
import { type EngineOptions, salvageCommand } from './engine-options.ts';
import type { Blobs } from './files/blobs.ts';
import { type KeptMap, openKeptMap } from './kept-map.ts';

/** They are created in this order, so that a crash in between does not look like a loss. */
const tableFiles = ['networks.json', 'images.json', 'registry.json', 'containers.json', 'volumes.json'] as const;
type TableFile = (typeof tableFiles)[number];

/** Exists once all tables do. Older versions created each table only with its first row. */
const markerFile = 'has-all-tables';
/** The digests of blobs that a missing table may have named, one on each line. */
const keptBlobsFile = 'kept-blobs.txt';

const namesBlobs = (file: string): boolean => file === 'images.json' || file === 'registry.json';

/** The engine's tables as a set. A missing one must not pass for an empty one. */
export interface Tables {
  /** Rejects if the table is damaged or lost, except with `salvage`. */
  open<T>(file: TableFile): Promise<KeptMap<T>>;
  /** Creates the tables that have no file. Call it when all are open. `used`: the digests that they name. */
  createAbsent(used: ReadonlySet<string>): Promise<void>;
  /** Removes the blobs that are not used, unless a damaged or missing table may have named them. */
  collectGarbage(used: () => ReadonlySet<string>): Promise<void>;
}

/** Looks at which tables the engine's folder has. */
export async function findTables(options: EngineOptions, blobs: Blobs): Promise<Tables> {
  const { world, salvage, log } = options;
  const { disk } = world;
  const present = new Set(await disk.list(''));
  const absent = tableFiles.filter((file) => !present.has(file));
  /** In an older lab, only other files show that a table has existed. */
  const hasTraces: Readonly<Record<TableFile, boolean>> = {
    'networks.json': absent.length < tableFiles.length,
    'images.json': present.has('containers.json'),
    'registry.json': false,
    'containers.json': (await disk.list('layers')).some((name) => name.endsWith('.tar')),
    'volumes.json': (await disk.list('volumes')).some((name) => /\.(tar|journal)$/.test(name)),
  };
  const lost = absent.filter((file) => present.has(markerFile) || hasTraces[file]);
  const report = (file: TableFile) =>
    serverText(
      "docker/{0} in the lab's folder is missing{1}.",
      file,
      lost.includes(file) ? '' : ', or was never needed',
    );
  const readKept = async () => decodeText((await disk.read(keptBlobsFile)) ?? new Uint8Array()).match(/\S+/g) ?? [];
  const opened = new Map<TableFile, KeptMap<unknown>>();
  return {
    async open<T>(file: TableFile) {
      if (lost.includes(file)) {
        if (salvage !== true)
          throw new Error(
            serverText(
              '{0} Put it back and restart the cluster. To go on without its entries, stop the cluster and run: {1}',
              report(file),
              salvageCommand(options),
            ),
          );
        log(`${report(file)} Docker goes on without its entries.`);
      }
      const table = await openKeptMap<T>(options, file);
      opened.set(file, table);
      return table;
    },
    async createAbsent(used) {
      const unused = blobs.digests().filter((digest) => !used.has(digest));
      const suspect = absent.find(namesBlobs);
      if (suspect !== undefined && unused.length > 0) {
        await disk.writeAtomic(keptBlobsFile, encodeText([...new Set([...(await readKept()), ...unused])].join('\n')));
        log(
          `${report(suspect)} Files in docker/blobs that no image uses are kept: ${unused.length}. To free their space, delete docker/${keptBlobsFile}.`,
        );
      }
      for (const file of absent) await opened.get(file)?.save();
      if (!present.has(markerFile)) await disk.writeAtomic(markerFile, new Uint8Array());
    },
    async collectGarbage(used) {
      if ((await disk.list('damaged')).some(namesBlobs)) return;
      await blobs.keepOnly(new Set([...(await readKept()), ...used()]));
    },
  };
}
