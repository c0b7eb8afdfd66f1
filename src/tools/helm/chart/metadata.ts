import { type GoValue, mapOf } from '../../../formats/template/index.ts';
import type { Metadata, Values } from './chart.ts';
import { ChartError } from './chart-error.ts';
import { decode, type Shape, shapes } from './decode.ts';
import { readChartYaml } from './read-chart-yaml.ts';
import { parseVersion } from './semver.ts';

const maintainer = { name: 'v2.Maintainer', fields: { name: 'string', email: 'string', url: 'string' } } as const;

const dependency = {
  name: 'v2.Dependency',
  fields: {
    name: 'string',
    version: 'string',
    repository: 'string',
    condition: 'string',
    tags: shapes.texts,
    enabled: 'bool',
    'import-values': shapes.list,
    alias: 'string',
  },
} as const;

/** The fields of Chart.yaml, in Helm's order. */
export const metadataShape = {
  name: 'v2.Metadata',
  fields: {
    name: 'string',
    home: 'string',
    sources: shapes.texts,
    version: 'string',
    description: 'string',
    keywords: shapes.texts,
    maintainers: { name: '[]*v2.Maintainer', items: maintainer },
    icon: 'string',
    apiVersion: 'string',
    condition: 'string',
    tags: 'string',
    appVersion: 'string',
    deprecated: 'bool',
    annotations: shapes.textTable,
    kubeVersion: 'string',
    dependencies: { name: '[]*v2.Dependency', items: dependency },
    type: 'string',
  },
} as const satisfies Shape;

/** Reads the fields that a Chart.yaml has, without checking them. Throws a ChartError. */
export function readMetadata(text: string): Partial<Metadata> {
  const fields = (decode(readChartYaml(text), metadataShape) ?? {}) as Values;
  for (const [name, value] of Object.entries(fields)) if (name !== 'annotations') fields[name] = oneLine(value);
  const { dependencies } = fields;
  if (Array.isArray(dependencies))
    fields.dependencies = dependencies.map((item) => item && { name: '', repository: '', ...item });
  return fields;
}

const lockShape = {
  name: 'v2.Lock',
  fields: { digest: 'string', dependencies: metadataShape.fields.dependencies },
} as const satisfies Shape;

/** Reads a Chart.lock. Returns undefined if it is empty. Throws a ChartError. */
export function readLock(text: string): Values | undefined {
  const written = readChartYaml(text);
  const fields = decode(written, lockShape) as Values | null;
  if (fields === null) return undefined;
  const { generated = null } = written as Values;
  if (generated !== null && (typeof generated !== 'string' || !/^\d{4}-\d\d-\d\dT/.test(generated))) {
    const problem =
      typeof generated === 'string'
        ? `parsing time "${generated}" as "2006-01-02T15:04:05Z07:00": cannot parse "${generated}" as "2006"`
        : 'Time.UnmarshalJSON: input is not a JSON string';
    throw new ChartError(`error unmarshaling JSON: while decoding JSON: ${problem}`);
  }
  const dependencies = (fields.dependencies ?? []) as readonly (Values | null)[];
  return { generated, ...fields, dependencies: dependencies.map((item) => ({ name: '', repository: '', ...item })) };
}

/** Turns line breaks into spaces and removes characters that can't be printed. */
export const cleanText = (text: string): string => text.replace(/(?! )\p{White_Space}/gu, ' ').replace(/\p{C}/gu, '');

function oneLine(value: GoValue): GoValue {
  if (typeof value === 'string') return cleanText(value);
  if (Array.isArray(value)) return value.map(oneLine);
  const map = mapOf(value);
  return map ? Object.fromEntries(Object.entries(map).map(([key, inner]) => [key, oneLine(inner)])) : value;
}

/** The first thing that is wrong in a Chart.yaml. Helm: Metadata.Validate. */
export function metadataProblem(metadata: Partial<Metadata>): string | undefined {
  const { name, version, type = 'application', maintainers = [], dependencies = [] } = metadata;
  if (name === undefined) return 'chart.metadata.name is required';
  if (name === '.' || name === '..') return `chart.metadata.name "${name}" is not allowed`;
  if (/[/\\]/.test(name)) return `chart.metadata.name ${JSON.stringify(name)} is invalid`;
  if (version === undefined) return 'chart.metadata.version is required';
  try {
    parseVersion(version);
  } catch {
    return `chart.metadata.version ${JSON.stringify(version)} is invalid`;
  }
  if (type !== 'application' && type !== 'library') return 'chart.metadata.type must be application or library';
  if (maintainers.some((item) => item === null)) return 'maintainers must not contain empty or null nodes';
  const names = new Set<string>();
  for (const item of dependencies) {
    if (item === null) return 'dependencies must not contain empty or null nodes';
    if (!/^[\w-]*$/.test(item.alias ?? '')) return `dependency "${item.name}" has disallowed characters in the alias`;
    const key = item.alias ?? item.name;
    if (names.has(key)) return `more than one dependency with name or alias "${key}"`;
    names.add(key);
  }
  return undefined;
}
