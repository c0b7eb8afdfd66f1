import { cleanPath, readTarEntries } from '../../../base/index.ts';
import type { ChartFiles } from './chart.ts';
import { ChartError, explained } from './chart-error.ts';
import type { ChartHost } from './host.ts';

/** Helm's limits for one file of a chart, and for all of them after unpacking. */
export const chartLimits = { fileBytes: 5 * 1024 * 1024, chartBytes: 100 * 1024 * 1024 } as const;

/**
 * The files of a .tgz, without the chart's folder before their paths. No path leaves that folder, and a link is an
 * empty file. Throws a ChartError. Helm: LoadArchiveFiles.
 */
export function readArchive(archive: Uint8Array, host: ChartHost, bytesMax = chartLimits.chartBytes): ChartFiles {
  if (archive[0] !== 0x1f || archive[1] !== 0x8b) throw new ChartError('gzip: invalid header');
  let tar: Uint8Array;
  try {
    tar = host.gunzip(archive, Math.max(bytesMax, 1));
  } catch (error) {
    const tooLarge = `decompressed chart is larger than the maximum size ${chartLimits.chartBytes}`;
    throw new ChartError(error instanceof RangeError ? tooLarge : 'unexpected EOF');
  }
  const files = new Map<string, Uint8Array>();
  for (const { name, type, data } of explained('', () => readTarEntries(tar))) {
    if (type === 'folder') continue;
    if (data.length > chartLimits.fileBytes)
      throw new ChartError(
        `decompressed chart file "${name}" is larger than the maximum file size ${chartLimits.fileBytes}`,
      );
    files.set(pathInChart(name), data);
  }
  if (files.size === 0) throw new ChartError('no files in chart archive');
  return files;
}

function pathInChart(name: string): string {
  const [folder, ...parts] = name.split(/[/\\]/);
  const path = cleanPath(parts.join('/'));
  if (path.startsWith('/')) throw new ChartError('chart illegally contains absolute paths');
  if (path === '.') throw new ChartError(`chart illegally contains content outside the base directory: "${name}"`);
  if (path.startsWith('..')) throw new ChartError('chart illegally references parent directory');
  if (/^[a-z]:/i.test(path)) throw new ChartError('chart contains illegally named files');
  if (folder === 'Chart.yaml') throw new ChartError('chart yaml not in base directory');
  return path;
}
