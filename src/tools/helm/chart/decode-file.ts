import { decodeExactText, toByteString } from '../../../base/index.ts';
import { decodeTextFile } from '../../../formats/index.ts';
import { explained } from './chart-error.ts';

/** The text of a file of a chart, however it was saved. file: its path in the top chart. Throws a ChartError. */
export function decodeChartFile(data: Uint8Array | undefined, file: string): string {
  return data === undefined ? '' : explained('', () => decodeTextFile(data, file), file);
}

/** The same for a template. Its comments write nothing, so Helm accepts them in any encoding. */
export function decodeTemplate(data: Uint8Array, file: string): string {
  if (data.includes(0) || decodeExactText(data) !== undefined) return decodeChartFile(data, file);
  const plain = toByteString(data).replace(/\{\{(?:-\s)?\/\*.*?(?:\*\/|$)/gs, (comment) =>
    comment.replace(/[\x80-\xff]/g, '?'),
  );
  return decodeChartFile(
    Uint8Array.from(plain, (byte) => byte.charCodeAt(0)),
    file,
  );
}
