/**
 * Drydock 0.3 and before wrote no major version into a data folder, and checked neither its place nor its owner. The
 * folder stays as it is: today's checks would need other mounts, users and settings in the pod, which are the user's.
 */
import { databaseDifferences } from '../../../../base/index.ts';
import { type Process, reportDifference } from '../../../../linux/kernel/index.ts';
import { exists, hasDatabase, home, isUnusedNewLayout, majorFile, oldData } from '../data-folder.ts';

/** Finds such a folder for a server that wants its data in `wanted`, and says in the log that it opens unchecked. */
export function openUnversionedData(process: Process, wanted: string): string | undefined {
  const places = isUnusedNewLayout(process, wanted) ? [oldData, home] : [wanted];
  const data = places.find((folder) => hasDatabase(process, folder) && !exists(process, `${folder}/${majorFile}`));
  if (data === undefined) return undefined;

  const major = process.variable('PG_MAJOR');
  const when =
    data === wanted
      ? 'if another major version wrote the data'
      : data === home
        ? `because version ${major} keeps its data in ${wanted}`
        : `because version ${major} needs its volume at ${home}`;
  reportDifference(process, databaseDifferences.postgresUnversionedData(data, when));
  return data;
}
