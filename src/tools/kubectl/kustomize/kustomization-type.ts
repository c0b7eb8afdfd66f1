import { type GoStruct, type GoType, goSlice, goStringMap, goStrings } from '../../../formats/index.ts';

const strings = (names: string): Record<string, GoType> =>
  Object.fromEntries(names.split(' ').map((name) => [name, 'string']));

const options: GoStruct = {
  name: 'types.GeneratorOptions',
  fields: { labels: goStringMap, annotations: goStringMap, disableNameSuffixHash: 'bool', immutable: 'bool' },
};

const generator = {
  ...strings('name namespace behavior env'),
  literals: goStrings,
  files: goStrings,
  envs: goStrings,
  options,
};

const patches = goSlice({
  name: 'types.Patch',
  fields: {
    ...strings('path patch'),
    target: {
      name: 'types.Selector',
      fields: strings('group version kind name namespace labelSelector annotationSelector'),
    },
    options: { name: 'map[string]bool', values: 'bool' },
  },
});

/** The form of the supported fields of a kustomization.yaml. Kubernetes: sigs.k8s.io/kustomize/api/types. */
export const kustomizationType: GoStruct = {
  name: 'types.Kustomization',
  fields: {
    ...strings('apiVersion kind namespace namePrefix nameSuffix'),
    metadata: {
      name: 'types.ObjectMeta',
      fields: { ...strings('name namespace'), labels: goStringMap, annotations: goStringMap },
    },
    resources: goStrings,
    bases: goStrings,
    components: goStrings,
    commonLabels: goStringMap,
    labels: goSlice({
      name: 'types.Label',
      fields: { pairs: goStringMap, includeSelectors: 'bool', includeTemplates: 'bool', fields: 'any' },
    }),
    commonAnnotations: goStringMap,
    images: goSlice({ name: 'types.Image', fields: strings('name newName newTag tagSuffix digest') }),
    replicas: goSlice({ name: 'types.Replica', fields: { name: 'string', count: 'int64' } }),
    patches,
    patchesStrategicMerge: { name: '[]types.PatchStrategicMerge', items: 'string' },
    patchesJson6902: patches,
    configMapGenerator: goSlice({ name: 'types.ConfigMapArgs', fields: generator }),
    secretGenerator: goSlice({ name: 'types.SecretArgs', fields: { ...generator, type: 'string' } }),
    generatorOptions: options,
    sortOptions: { name: 'types.SortOptions', fields: { order: 'string', legacySortOptions: 'any' } },
  },
};
