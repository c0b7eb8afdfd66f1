import type { ImageColumn } from '../../cache/node-table.ts';
import { newNumbers } from '../../cache/number-pool.ts';
import { maxNodeScore, type SchedulerPlugin } from '../../framework/interface.ts';

const mebibyte = 1024 * 1024;
/**
 * Total sizes up to the first value score 0; from the second value per image, 100.
 * Kubernetes: plugins/imagelocality.
 */
const thresholdBytesMin = 23 * mebibyte;
const thresholdBytesMaxOfContainer = 1000 * mebibyte;

/** Prefers nodes that already have the pod's images. */
export const imageLocality: SchedulerPlugin = {
  name: 'ImageLocality',
  retryOn: [],
  score(info, table, rows) {
    const { initContainers, containers } = info.pod.spec;
    const all = initContainers === undefined ? containers : [...initContainers, ...containers];
    const columns: Readonly<ImageColumn>[] = [];
    // A plain loop, because the methods of frozen arrays are slow.
    for (let at = 0; at < all.length; at++) {
      const column = table.imageColumn(normalizedName(all[at]?.image ?? ''));
      if (column.holders > 0) columns.push(column);
    }
    if (columns.length === 0) return undefined;
    const thresholdBytesMax = thresholdBytesMaxOfContainer * all.length;
    let scores: Int32Array | undefined;
    for (let index = 0; index < rows.length; index++) {
      let sum = 0;
      // An image counts less if few nodes have it. Otherwise all pods with a new image would go to the same node.
      for (const { bytes, holders } of columns)
        sum += Math.floor((bytes[rows[index] as number] as number) * (holders / table.nodeCount));
      if (sum <= thresholdBytesMin) continue;
      scores ??= newNumbers(rows.length);
      scores[index] =
        (maxNodeScore * (Math.min(sum, thresholdBytesMax) - thresholdBytesMin)) /
        (thresholdBytesMax - thresholdBytesMin);
    }
    return scores;
  },
};

/** Adds :latest to an image name without a tag or digest. */
function normalizedName(image: string): string {
  return image.lastIndexOf(':') <= image.lastIndexOf('/') ? `${image}:latest` : image;
}
