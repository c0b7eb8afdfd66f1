import {
  type ColumnDefinition,
  defaultColumns,
  type KubernetesList,
  type KubernetesObject,
  type ResourceDefinition,
  scaleColumns,
} from '../../../kubernetes/api/index.ts';

export type IncludeObject = 'None' | 'Metadata' | 'Object';

export interface TableOptions {
  /** The version of meta.k8s.io: v1 or v1beta1. */
  readonly version: string;
  readonly includeObject: IncludeObject;
  readonly nowMs: number;
  /** In a watch, only the first table has columns. */
  readonly withoutColumns?: boolean;
}

/** True if the object is a list. */
export function isList(object: object): object is KubernetesList {
  return 'items' in object && Array.isArray(object.items);
}

/** Converts an object or list to a Table. Kubernetes: metav1.Table and the printers. */
export function toTable(object: object, definition: ResourceDefinition, options: TableOptions): object {
  const { rowOrder, rowConditions } = isOfKind(object, definition) ? definition : {};
  const items = isList(object) ? object.items : [object as KubernetesObject];
  const columns = columnsOf(object, definition);
  const { resourceVersion, continue: next, remainingItemCount } = (object as KubernetesList).metadata ?? {};
  return {
    kind: 'Table',
    apiVersion: `meta.k8s.io/${options.version}`,
    metadata: {
      ...(resourceVersion === undefined ? {} : { resourceVersion }),
      ...(next === undefined ? {} : { continue: next }),
      ...(remainingItemCount === undefined ? {} : { remainingItemCount }),
    },
    columnDefinitions: options.withoutColumns === true ? null : columns.map(columnDefinition),
    rows: (rowOrder === undefined ? items : items.toSorted(rowOrder)).map((item) =>
      toRow(item, columns, rowConditions, options),
    ),
  };
}

/** A Table without rows, for a bookmark in a watch. */
export function toBookmarkTable(object: KubernetesObject, version: string): object {
  return {
    kind: 'Table',
    apiVersion: `meta.k8s.io/${version}`,
    metadata: { resourceVersion: object.metadata.resourceVersion },
    columnDefinitions: null,
    rows: [],
  };
}

function columnsOf(object: object, definition: ResourceDefinition): readonly ColumnDefinition<KubernetesObject>[] {
  if (isOfKind(object, definition)) return definition.columns;
  return (object as KubernetesObject).kind === 'Scale'
    ? (scaleColumns as readonly ColumnDefinition<KubernetesObject>[])
    : defaultColumns;
}

function isOfKind(object: object, definition: ResourceDefinition): boolean {
  const { kind } = object as KubernetesObject;
  return kind === definition.kind || kind === definition.listKind;
}

function columnDefinition(column: ColumnDefinition<KubernetesObject>): object {
  const { name, type, format, description, priority } = column;
  return { name, type, format, description, priority };
}

function toRow(
  object: KubernetesObject,
  columns: readonly ColumnDefinition<KubernetesObject>[],
  rowConditions: ResourceDefinition['rowConditions'],
  options: TableOptions,
): object {
  const conditions = rowConditions?.(object) ?? [];
  return {
    cells: columns.map((column) => column.cell(object, options.nowMs)),
    ...(conditions.length === 0 ? {} : { conditions }),
    object:
      options.includeObject === 'None'
        ? null
        : options.includeObject === 'Object'
          ? object
          : toPartialObject(object, options.version),
  };
}

/** Returns only the metadata of an object. */
export function toPartialObject(object: KubernetesObject, version: string): object {
  return { kind: 'PartialObjectMetadata', apiVersion: `meta.k8s.io/${version}`, metadata: object.metadata };
}

/** Returns only the metadata of a list's items. */
export function toPartialList(list: KubernetesList, version: string): object {
  return {
    kind: 'PartialObjectMetadataList',
    apiVersion: `meta.k8s.io/${version}`,
    metadata: list.metadata,
    items: list.items.map((item) => toPartialObject(item, version)),
  };
}
