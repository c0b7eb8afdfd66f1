/** Drydock's own explanation of a field: one or two sentences of Markdown in each language. */
export interface Guide {
  readonly en: string;
  readonly ko: string;
  /** A value of the field, or a part of a large one, as one line of YAML. It is shown in block style. */
  readonly example: string;
}

/**
 * Guides by type, then by field. Types that share guides are separated by spaces. A guide must be true wherever its
 * type is used.
 */
export type GuideTopic = Readonly<Record<string, Readonly<Record<string, Guide>>>>;

/** Stands for the type of any kind, for the fields that all kinds have. */
export const anyKind = 'object';

/** The key of a field's guide. A built-in type is named by its package, for all versions: `core.ServicePort.port`. */
export const guideKey = (type: string, field: string): string =>
  `${type.replace(/^io\.k8s\.[\w.-]+\.(\w+)\.v\d+\.(\w+)$/, '$1.$2')}.${field}`;
