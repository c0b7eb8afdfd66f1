import { schemaOfKind, decodeStrict, type KubernetesObject, splitApiVersion } from '../../../kubernetes/api/index.ts';

/**
 * An object from a file as Go's type of its kind holds it: without nulls and unknown fields. Throws Go's message for a
 * value of another form. Throws too if the kind is not built in.
 * This file is a bundle of its own, because the schemas of all kinds would slow down every command.
 */
export function decodeTyped(object: KubernetesObject): KubernetesObject {
  const { apiVersion = '', kind = '' } = object;
  const { group, version } = splitApiVersion(apiVersion);
  const schema = schemaOfKind(group, version, kind);
  if (schema === undefined)
    throw new Error(`no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/scheme/scheme.go:28"`);
  const decoded = decodeStrict(object, schema).value as KubernetesObject;
  return { ...decoded, apiVersion, kind };
}
