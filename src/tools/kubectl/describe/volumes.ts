import type {
  DownwardAPIVolumeSource,
  EphemeralVolumeSource,
  ProjectedVolumeSource,
  Volume,
  VolumeProjection,
} from '../../../kubernetes/api/index.ts';
import { writeClaimTemplate } from './persistent-volume-claim.ts';
import type { Description } from './description-writer.ts';
import { labelLines, shorten, textLengthMax } from './metadata.ts';
import { persistentSources, podSources, sourceFields } from './volume-sources.ts';

/** Writes a pod's volumes. space: the indentation of the title, for pod templates. Kubernetes: describeVolumes. */
export function writeVolumes(out: Description, volumes: readonly Volume[] | undefined, space: string): void {
  if (volumes === undefined || volumes.length === 0) return out.field(0, `${space}Volumes`, '<none>');
  out.line(0, `${space}Volumes:`);
  for (const volume of volumes) {
    out.line(1, `${space === '' ? '' : ' '}${volume.name}:`);
    writeVolumeSource(out, podSources, volume);
  }
}

/** The source of a persistent volume. */
export function writePersistentSource(out: Description, spec: object): void {
  writeVolumeSource(out, persistentSources, spec);
}

function writeVolumeSource(out: Description, forms: typeof podSources, volume: object): void {
  const found = Object.entries(volume).find(([name, source]) => Object.hasOwn(forms, name) && source);
  const form = forms[found?.[0] ?? ''];
  if (found === undefined || form === undefined) return out.line(1, '<unknown>');
  const [name, source] = found as readonly [string, object];
  out.field(2, 'Type', form.type);
  for (const [title, value] of sourceFields(form, source)) out.line(2, title, value);
  writeParts(out, name, source);
}

/** Writes the parts of some sources that are more than simple fields. */
function writeParts(out: Description, name: string, source: object): void {
  if (name === 'ephemeral') {
    const { volumeClaimTemplate: template } = source as EphemeralVolumeSource;
    if (template) out.nested(2, () => writeClaimTemplate(out, template.metadata ?? {}, template.spec));
  } else if (name === 'downwardAPI') {
    out.line(2, 'Items:');
    for (const { fieldRef, resourceFieldRef, path } of (source as DownwardAPIVolumeSource).items ?? []) {
      if (fieldRef) out.line(3, `${fieldRef.fieldPath} -> ${path}`);
      if (resourceFieldRef) out.line(3, `${resourceFieldRef.resource} -> ${path}`);
    }
  } else if (name === 'projected') {
    for (const projection of (source as ProjectedVolumeSource).sources ?? []) writeProjection(out, projection);
  } else if (name === 'csi') {
    const { volumeAttributes } = source as { readonly volumeAttributes?: Readonly<Record<string, string>> };
    out.list(
      2,
      'VolumeAttributes',
      labelLines(volumeAttributes).map((line) => `    ${shorten(line, textLengthMax)}`),
    );
  }
}

function writeProjection(out: Description, projection: VolumeProjection): void {
  const { secret, downwardAPI, configMap, serviceAccountToken } = projection;
  const named = secret ?? (downwardAPI ? undefined : configMap);
  if (named) {
    out.field(2, secret ? 'SecretName' : 'ConfigMapName', named.name);
    out.field(2, 'Optional', named.optional ?? false);
  } else if (downwardAPI) out.field(2, 'DownwardAPI', true);
  else if (serviceAccountToken) out.field(2, 'TokenExpirationSeconds', serviceAccountToken.expirationSeconds);
}
