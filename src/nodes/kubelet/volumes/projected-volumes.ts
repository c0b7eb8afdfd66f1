// The volumes whose files come from the API: configMap, secret, downwardAPI and projected.
import { encodeText, serverText } from '../../../base/index.ts';
import type {
  ConfigMap,
  DownwardAPIVolumeFile,
  KeyToPath,
  Pod,
  Secret,
  ServiceAccountTokenProjection,
  Volume,
} from '../../../kubernetes/api/index.ts';
import { podField, resourceField } from '../pod/downward-api.ts';
import { objectBytes } from './object-data.ts';
import { unavailableError, VolumeError } from './volume-errors.ts';
import { VolumeFiles } from './volume-files.ts';

/** Where a volume's files come from. */
export interface VolumeSources {
  readonly pod: Pod;
  readonly configMap: (name: string) => ConfigMap | undefined;
  readonly secret: (name: string) => Secret | undefined;
  /** Returns the pod's service account token for an audience. It must have been requested before. */
  readonly token: (audience: string) => (() => string) | undefined;
  readonly allocatable: Readonly<Record<string, string>>;
}

/**
 * The files of a volume, by path. Returns undefined for an empty folder that the containers share. Throws VolumeError.
 * Pure.
 */
export function volumeFiles(volume: Volume, sources: VolumeSources): VolumeFiles | undefined {
  if (volume.emptyDir !== undefined) return undefined;
  const files = new VolumeFiles();
  if (volume.configMap !== undefined) addConfigMap(files, volume.configMap, sources);
  else if (volume.secret !== undefined)
    addSecret(files, { ...volume.secret, name: volume.secret.secretName ?? '' }, sources);
  else if (volume.downwardAPI !== undefined) addDownward(files, volume.downwardAPI.items, sources);
  else if (volume.projected !== undefined) {
    for (const source of volume.projected.sources ?? []) {
      if (source.configMap !== undefined) addConfigMap(files, source.configMap, sources);
      if (source.secret !== undefined) addSecret(files, source.secret, sources);
      if (source.downwardAPI !== undefined) addDownward(files, source.downwardAPI.items, sources);
      if (source.serviceAccountToken !== undefined) addToken(files, source.serviceAccountToken, sources);
      if (source.clusterTrustBundle !== undefined)
        throw new VolumeError(serverText('clusterTrustBundle projections are not available in this lab'));
    }
  } else throw unavailableError(Object.keys(volume).find((key) => key !== 'name'));
  return files;
}

type Selection = { readonly name?: string; readonly items?: readonly KeyToPath[]; readonly optional?: boolean };

function addToken(
  files: VolumeFiles,
  { path, audience = '' }: ServiceAccountTokenProjection,
  sources: VolumeSources,
): void {
  const token = sources.token(audience);
  files.setLazily(path, () => encodeText(token?.() ?? ''));
}

function addConfigMap(files: Map<string, Uint8Array>, selection: Selection, sources: VolumeSources): void {
  const object = sources.configMap(selection.name ?? '');
  if (object !== undefined)
    addKeys(files, objectBytes('ConfigMap', object), selection, 'configmap references non-existent config key');
  else if (selection.optional !== true) throw new VolumeError(`configmap "${selection.name}" not found`);
}

function addSecret(files: Map<string, Uint8Array>, selection: Selection, sources: VolumeSources): void {
  const object = sources.secret(selection.name ?? '');
  if (object !== undefined)
    addKeys(files, objectBytes('Secret', object), selection, 'references non-existent secret key');
  else if (selection.optional !== true) throw new VolumeError(`secret "${selection.name}" not found`);
}

function addKeys(
  files: Map<string, Uint8Array>,
  data: ReadonlyMap<string, Uint8Array>,
  selection: Selection,
  missing: string,
): void {
  if (selection.items === undefined || selection.items.length === 0) {
    for (const [key, bytes] of data) files.set(key, bytes);
    return;
  }
  for (const { key, path } of selection.items) {
    const bytes = data.get(key);
    if (bytes !== undefined) files.set(path, bytes);
    else if (selection.optional !== true) throw new VolumeError(`${missing}: ${key}`);
  }
}

function addDownward(
  files: Map<string, Uint8Array>,
  items: readonly DownwardAPIVolumeFile[] | undefined,
  sources: VolumeSources,
): void {
  const { pod, allocatable } = sources;
  for (const { path, fieldRef, resourceFieldRef } of items ?? []) {
    const first = pod.spec.containers[0];
    if (fieldRef !== undefined) files.set(path, fieldBytes(podField(pod, fieldRef.fieldPath)));
    else if (resourceFieldRef !== undefined && first !== undefined)
      files.set(path, encodeText(resourceField(resourceFieldRef, pod, first, allocatable)));
  }
}

let lastField = { text: '', bytes: encodeText('') };

/** Nearly every pod has a file with its namespace, so one pod after another asks for the same bytes. */
function fieldBytes(text: string): Uint8Array {
  if (text !== lastField.text) lastField = { text, bytes: encodeText(text) };
  return lastField.bytes;
}

/** True if the volumes' files show the pod's labels or annotations, which can change while the pod runs. */
export function volumesShowMetadata(pod: Pod): boolean {
  return (pod.spec.volumes ?? []).some((volume) =>
    [volume.downwardAPI, ...(volume.projected?.sources ?? []).map((source) => source.downwardAPI)].some((source) =>
      source?.items?.some((item) => /^metadata\.(labels|annotations)/.test(item.fieldRef?.fieldPath ?? '')),
    ),
  );
}

/** The permission bits of a volume's file: the `mode` of its item, or else the volume's `defaultMode`. */
export function fileMode(volume: Volume, path: string): number {
  const { configMap, secret, downwardAPI, projected } = volume;
  const sources = projected?.sources?.flatMap((source) => [source.configMap, source.secret, source.downwardAPI]) ?? [];
  const items: readonly Pick<KeyToPath, 'path' | 'mode'>[] = [configMap, secret, downwardAPI, ...sources].flatMap(
    (source) => source?.items ?? [],
  );
  const own = items.findLast((item) => item.path === path)?.mode;
  return own ?? (configMap ?? secret ?? downwardAPI ?? projected)?.defaultMode ?? 0o644;
}
