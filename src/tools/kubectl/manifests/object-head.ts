import { type GoStruct, goSlice, goStringMap, goStrings } from '../../../formats/index.ts';

/** What kubectl checks of every object in a file. Kubernetes: cli-runtime/pkg/resource, metadataValidatingDecoder. */
export const objectHeadType: GoStruct = {
  name: 'resource.metadataOnlyObject',
  fields: {
    metadata: {
      name: 'v1.ObjectMeta',
      fields: {
        name: 'string',
        generateName: 'string',
        namespace: 'string',
        selfLink: 'string',
        uid: 'string',
        resourceVersion: 'string',
        generation: 'int64',
        creationTimestamp: 'string',
        deletionTimestamp: 'string',
        deletionGracePeriodSeconds: 'int64',
        labels: goStringMap,
        annotations: goStringMap,
        ownerReferences: goSlice({
          name: 'v1.OwnerReference',
          fields: {
            apiVersion: 'string',
            kind: 'string',
            name: 'string',
            uid: 'string',
            controller: 'bool',
            blockOwnerDeletion: 'bool',
          },
        }),
        finalizers: goStrings,
        managedFields: goSlice({ name: 'v1.ManagedFieldsEntry', fields: {} }),
      },
    },
  },
};
