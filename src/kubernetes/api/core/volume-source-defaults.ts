import { assertDefined } from '../../../base/index.ts';
import type { JsonObject } from '../json-object.ts';
import { childSchema, type ObjectSchema } from '../schema/schema.ts';
import { builtInSchema } from '../schema/built-in-schemas.ts';
import type { PersistentVolumeSpec, Volume } from '../types.ts';

const sourcesWithDefaults = ['rbd', 'iscsi', 'azureDisk', 'scaleIO'] as const;

/**
 * Fills in the source's defaults of a pod's volume or a PersistentVolume's spec. They are in the schema, from the
 * markers of Go's types. Kubernetes: pkg/apis/core/v1, zz_generated.defaults.go.
 */
export function defaultVolumeSource<T extends Volume | PersistentVolumeSpec>(volume: T): T {
  let result = volume;
  if (volume.hostPath && volume.hostPath.type == null)
    result = { ...result, hostPath: { ...volume.hostPath, type: '' } };
  for (const name of sourcesWithDefaults) {
    const source = volume[name] as JsonObject | undefined;
    if (!source) continue;
    const ofVolume = assertDefined(builtInSchema('io.k8s.api.core.v1.Volume'), 'the schema of volumes');
    const { fields } = childSchema(ofVolume, name) as ObjectSchema;
    const missing = [...fields.values()].flatMap(({ name, schema, defaultText }) => {
      if (defaultText === undefined || (source[name] ?? '') !== '') return [];
      return [[name, schema.type === 'boolean' ? defaultText === 'true' : defaultText]];
    });
    if (missing.length > 0) result = { ...result, [name]: { ...source, ...Object.fromEntries(missing) } };
  }
  return result;
}
