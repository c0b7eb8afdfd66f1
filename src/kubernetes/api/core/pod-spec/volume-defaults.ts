import { canonicalQuantity, isQuantity } from '../../quantity.ts';
import type { DownwardAPIVolumeFile, ProjectedVolumeSource, Volume, VolumeProjection } from '../../types.ts';
import { mapShared, withFields } from '../../with-fields.ts';
import { defaultVolumeSource } from '../volume-source-defaults.ts';
import { defaultFieldRef } from './container-defaults.ts';
import { defaultPullPolicy } from './pull-policy.ts';

/** The default mode of files from ConfigMaps, Secrets and other objects. */
const defaultMode = 0o644;
/** How many seconds a projected token is valid by default. */
const tokenExpirationSeconds = 3600;

/**
 * Fills in the defaults of the sources that Drydock supports.
 * Kubernetes: SetDefaults_Volume, SetObjectDefaults_Pod.
 */
export function defaultVolume(volume: Volume): Volume {
  const { secret, configMap, downwardAPI, projected, image, ephemeral } = volume;
  if (secret) return isSet(secret.defaultMode) ? volume : { ...volume, secret: { ...secret, defaultMode } };
  if (configMap) return isSet(configMap.defaultMode) ? volume : { ...volume, configMap: { ...configMap, defaultMode } };
  if (downwardAPI) {
    const items = downwardAPI.items && mapShared(downwardAPI.items, defaultFile);
    return withFields(volume, {
      downwardAPI: withFields(downwardAPI, { items, defaultMode: downwardAPI.defaultMode ?? defaultMode }),
    });
  }
  if (projected) {
    const result = defaultProjected(projected);
    return result === projected ? volume : { ...volume, projected: result };
  }
  if (image) {
    const pullPolicy = image.pullPolicy || defaultPullPolicy(image.reference ?? '');
    return withFields(volume, { image: withFields(image, { pullPolicy }) });
  }
  if (ephemeral?.volumeClaimTemplate) {
    const template = ephemeral.volumeClaimTemplate;
    if (template.spec?.volumeMode) return volume;
    const volumeClaimTemplate = { ...template, spec: { ...template.spec, volumeMode: 'Filesystem' } };
    return { ...volume, ephemeral: { ...ephemeral, volumeClaimTemplate } };
  }
  const limit = volume.emptyDir?.sizeLimit;
  if (limit !== undefined && limit !== null && isQuantity(String(limit))) {
    const sizeLimit = canonicalQuantity(String(limit));
    return sizeLimit === limit ? volume : { ...volume, emptyDir: { ...volume.emptyDir, sizeLimit } };
  }
  return hasSource(volume) ? defaultVolumeSource(volume) : { ...volume, emptyDir: {} };
}

function isSet(value: number | null | undefined): boolean {
  return value !== undefined && value !== null;
}

function hasSource(volume: Volume): boolean {
  for (const key in volume)
    if (key !== 'name' && (volume as unknown as Record<string, unknown>)[key] != null) return true;
  return false;
}

function defaultFile(file: DownwardAPIVolumeFile): DownwardAPIVolumeFile {
  if (!file.fieldRef || file.fieldRef.apiVersion) return file;
  return { ...file, fieldRef: defaultFieldRef(file.fieldRef) };
}

function defaultProjected(projected: ProjectedVolumeSource): ProjectedVolumeSource {
  const sources = projected.sources ? mapShared(projected.sources, defaultProjection) : undefined;
  if (isSet(projected.defaultMode) && sources === (projected.sources ?? undefined)) return projected;
  return {
    ...projected,
    ...(sources === undefined ? {} : { sources }),
    defaultMode: projected.defaultMode ?? defaultMode,
  };
}

function defaultProjection(projection: VolumeProjection): VolumeProjection {
  const token = projection.serviceAccountToken;
  if (token && !isSet(token.expirationSeconds)) {
    return { ...projection, serviceAccountToken: { ...token, expirationSeconds: tokenExpirationSeconds } };
  }
  const items = projection.downwardAPI?.items;
  if (!items) return projection;
  const defaulted = mapShared(items, defaultFile);
  return defaulted === items
    ? projection
    : { ...projection, downwardAPI: { ...projection.downwardAPI, items: defaulted } };
}
