import { type JsonObject, jsonEqual, ownValue } from '../../../base/index.ts';
import { decodeTextFile, stringifyExactJson } from '../../../formats/index.ts';
import {
  type AppliedFile,
  appliedFilesPath,
  type AppliedSource,
  type ChartSource,
  limitAppliedFiles,
} from '../../../formats/messages/index.ts';
import { isJsonObject } from '../../../kubernetes/api/index.ts';
import { callPrivateList, isInSolutions, readAppliedSources } from '../../kubectl/index.ts';
import { computerPathOf } from '../../shared/index.ts';
import { userValues } from '../chart/user-values.ts';
import { storedItemsOf } from '../release/objects.ts';
import type { Cluster, Release } from '../release/release.ts';
import { historyOf } from '../release/secret-storage.ts';
import type { ValueSources } from './value-flags.ts';

/** What `helm install` or `upgrade` was given. */
export interface ReleaseCommand extends ValueSources {
  readonly chartName: string;
}

/** Tells the lab which chart and values files the objects of a release came from. Never rejects. */
export async function recordRelease(cluster: Cluster, release: Release, command: ReleaseCommand): Promise<void> {
  const { machine, config } = cluster;
  // A dry run stays pending, and so does a release that was refused before its first write.
  if (config.isLab !== true || release.info.status.startsWith('pending')) return;
  try {
    const isUndone =
      release.info.status === 'failed' &&
      (await historyOf(cluster, release.name)).some(({ version }) => version > release.version);
    if (isUndone) return await forgetRelease(cluster, release.name);
    const manifests = [release.manifest, ...(release.hooks ?? []).map(({ manifest }) => manifest)];
    const items = await storedItemsOf(cluster, manifests.join('\n---\n'));
    const isScripted = machine.environment['DRYDOCK_SCRIPTED'] === '1';
    const paths = [command.chartName, ...command.valuesFiles].map((path) => machine.files.resolve(path));
    const inSolutions = await Promise.all(paths.map((path) => isInSolutions(machine, path)));
    const file: AppliedFile = {
      id: JSON.stringify([release.namespace, release.name]),
      name: command.chartName,
      text: '', // the report reads the chart itself
      namespace: release.namespace,
      objects: items.map(({ mapping: { group, kind }, name, namespace }) => ({ kind, name, namespace, group })),
      error: '',
      appliedAtMs: Math.floor(machine.clock.nowMs()),
      isSolution: isScripted || inSolutions.includes(true),
      source: await chartSourceOf(cluster, release, command).catch(() => undefined), // a values file has changed
    };
    await callPrivateList(cluster, appliedFilesPath, limitAppliedFiles([file]));
  } catch {
    // the lab is stopped, or a hook has an unknown kind
  }
}

/** After a rollback, it is unknown which files the objects of a release came from. Never rejects. */
export async function forgetRelease(cluster: Cluster, name: string): Promise<void> {
  const { machine, namespace } = cluster;
  const records = withoutSource(await readAppliedSources(cluster), { name, namespace }, machine.clock.nowMs());
  if (records.length > 0) await callPrivateList(cluster, appliedFilesPath, records);
}

/** What to tell the lab so that it forgets the source of a release's objects. Empty if it knows none. */
export function withoutSource(
  sources: readonly AppliedSource[],
  { name, namespace }: Pick<Release, 'name' | 'namespace'>,
  nowMs: number,
): readonly AppliedFile[] {
  const objects = sources
    .filter(({ source }) => source.type === 'chart' && source.release === name && source.namespace === namespace)
    .flatMap((each) => each.objects);
  if (objects.length === 0) return [];
  const appliedAtMs = Math.floor(nowMs);
  const id = JSON.stringify([namespace, name]);
  return limitAppliedFiles([{ id, name, text: '', namespace, objects, error: '', appliedAtMs, isSolution: false }]);
}

/** Undefined unless the chart is a folder of the computer. */
async function chartSourceOf(
  cluster: Cluster,
  release: Release,
  command: ReleaseCommand,
): Promise<ChartSource | undefined> {
  const { machine } = cluster;
  const isFolder = (await machine.files.stat(command.chartName))?.isFolder === true;
  const folder = isFolder ? await computerPathOf(machine, command.chartName) : undefined;
  if (folder === undefined) return undefined;

  const files: { readonly name: string; readonly text: string }[] = [];
  for (const path of (release.values_files ?? []).map(({ name }) => machine.files.resolve(command.chartName, name))) {
    // A file of an earlier revision may be gone.
    const name = (await machine.files.stat(path))?.sizeBytes ? await computerPathOf(machine, path) : undefined;
    if (name !== undefined) files.push({ name, text: decodeTextFile(await machine.files.read(path)) });
  }
  const distinct = files.filter(({ name }, index) => files.findLastIndex((file) => file.name === name) === index);
  const [supplied, ofFiles] = [release.config ?? {}, userValues({ files: distinct })].map(toJson);
  const values = valuesBeyond(supplied, ofFiles, command.setKeys);
  const { name, namespace } = release;
  return { type: 'chart', folder, namespace, release: name, valuesFiles: distinct.map((file) => file.name), values };
}

/** Values with only JavaScript's own numbers. */
export const toJson = (values: object): unknown => JSON.parse(stringifyExactJson(values));

/** The supplied values that --set has given, or that the files have otherwise or not at all. Undefined: there are none. */
export function valuesBeyond(supplied: unknown, ofFiles: unknown, setKeys: unknown): JsonObject | undefined {
  const at = (table: unknown, key: string): unknown => (isJsonObject(table) ? ownValue(table, key) : undefined);
  const entries = Object.entries(supplied as JsonObject).flatMap(([key, value]) => {
    const [inFile, isSet] = [at(ofFiles, key), at(setKeys, key) !== undefined];
    if (!isJsonObject(value) || !isJsonObject(inFile)) return isSet || !jsonEqual(value, inFile) ? [[key, value]] : [];
    const inner = valuesBeyond(value, inFile, at(setKeys, key));
    return inner === undefined ? [] : [[key, inner]];
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
