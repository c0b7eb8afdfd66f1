/** A `key: value` line of a manifest, and where it stands. Parts that are missing are empty. */
export interface ManifestLine {
  readonly key: string;
  /** The first word of the value. */
  readonly value: string;
  /** The kind of its YAML document. */
  readonly kind: string;
  /** The key of the mapping or list that contains it. */
  readonly parent: string;
}

/** The user chooses the keys below these, so those are no fields of the API. */
const freeFormKeys: ReadonlySet<string> = new Set([
  'data',
  'stringData',
  'labels',
  'annotations',
  'matchLabels',
  'nodeSelector',
]);

/** Reads a line by indentation alone, so it works in a file that does not parse. Undefined if the line has no field. */
export function readManifestLine(lines: readonly string[], index: number): ManifestLine | undefined {
  const entry = parseEntry(lines[index] ?? '');
  if (entry === undefined) return undefined;
  const start = lines.findLastIndex((line, at) => at < index && line.startsWith('---')) + 1;
  const end = lines.findIndex((line, at) => at > index && line.startsWith('---'));
  const entries = lines.slice(start, end === -1 ? undefined : end).map(parseEntry);
  const ancestors: string[] = [];
  let { indent } = entry;
  for (const above of entries.slice(0, index - start).reverse()) {
    if (above === undefined || above.indent >= indent) continue;
    ancestors.push(above.key);
    indent = above.indent;
  }
  if (ancestors.some((key) => freeFormKeys.has(key))) return undefined;
  const kind = entries.find((each) => each?.indent === 0 && each.key === 'kind')?.value ?? '';
  return { key: entry.key, value: entry.value, kind, parent: ancestors[0] ?? '' };
}

function parseEntry(
  line: string,
): { readonly indent: number; readonly key: string; readonly value: string } | undefined {
  const [, prefix = '', key, value = ''] = /^([\s-]*)(\w+):\s*["']?(\w*)/.exec(line) ?? [];
  return key === undefined ? undefined : { indent: prefix.length, key, value };
}
