import { addTo, jsonEqual } from '../../../base/index.ts';
import { isJsonObject, splitApiVersion } from '../../../kubernetes/api/index.ts';
import {
  isList,
  type ManifestDocument,
  type ManifestHeader,
  type PlacedDocument,
  toObject,
} from '../documents/document.ts';
import type { CustomKind } from '../requests.ts';
import { kindsOfDefinition } from './definition-kinds.ts';
import type { SchemaSource } from './schema.ts';
import { withCustomKinds } from './with-custom-kinds.ts';

/** The served versions of one CustomResourceDefinition. */
type Definition = readonly CustomKind[];

/** A file's definition that the cluster does not have in this form. */
export interface DefinitionInFile {
  readonly file: string;
  readonly kinds: Definition;
  /** Empty if the cluster does not have the kind. */
  readonly installed: Definition;
}

/** The schemas of a workspace. A definition in the same file wins over one in another file, and that over the cluster's. */
export interface CustomSchemas {
  /** Has only the cluster's kinds. */
  readonly installed: SchemaSource;
  /** Takes the documents of all files. Of two definitions of a kind, the later one counts. */
  setFiles(files: readonly (readonly [file: string, documents: readonly PlacedDocument[]])[]): void;
  /** The schema for a file. It stays the same object while the definitions do, because checks are cached by it. */
  of(documents: readonly PlacedDocument[]): SchemaSource;
  /** Returns a lookup for the manifests of a file: the definition that checks one, unless the cluster has the same. */
  differingFromCluster(documents: readonly PlacedDocument[]): (header: ManifestHeader) => DefinitionInFile | undefined;
}

/** Creates the schemas from the built-in kinds and those that the cluster has. */
export function createCustomSchemas(base: SchemaSource, installedKinds: readonly CustomKind[]): CustomSchemas {
  const installed = withCustomKinds(base, installedKinds);
  const inCluster = new Map<string, CustomKind[]>();
  for (const kind of installedKinds) addTo(inCluster, groupKindOf(kind), kind);
  /** A definition without any schema is a patch or a draft. It cannot be applied, so it hides no installed one. */
  const usableIn = (documents: readonly PlacedDocument[]): readonly Definition[] =>
    definitionsIn(documents).filter(
      (kinds) => kinds.some(({ schema }) => isJsonObject(schema)) || !inCluster.has(groupKindOf(kinds[0])),
    );
  const differing = new WeakMap<Definition, DefinitionInFile | undefined>();
  let inFiles: ReadonlyMap<string, Definition> = new Map();
  let shared = installed;
  /** For files that define a kind in another way than a later file, by their first such definition. */
  let ownSchemas = new WeakMap<Definition, { readonly own: readonly Definition[]; readonly schema: SchemaSource }>();
  const withOwn = (own: readonly Definition[]): ReadonlyMap<string, Definition> =>
    byGroupKind([...inFiles.values(), ...own]);
  const schemaOf = (definitions: ReadonlyMap<string, Definition>): SchemaSource =>
    withCustomKinds(base, [
      ...installedKinds.filter((kind) => !definitions.has(groupKindOf(kind))),
      ...[...definitions.values()].flat(),
    ]);
  return {
    installed,
    setFiles(files) {
      for (const [file, documents] of files)
        for (const kinds of usableIn(documents)) {
          if (differing.has(kinds)) continue;
          const installed = inCluster.get(groupKindOf(kinds[0])) ?? [];
          differing.set(kinds, jsonEqual(kinds, installed) ? undefined : { file, kinds, installed });
        }
      const next = byGroupKind(files.flatMap(([, documents]) => usableIn(documents)));
      const isSame = jsonEqual([...next], [...inFiles]);
      inFiles = next;
      if (isSame) return;
      shared = schemaOf(next);
      ownSchemas = new WeakMap();
    },
    of(documents) {
      const own = [...byGroupKind(usableIn(documents))].flatMap(([key, definition]) =>
        jsonEqual(definition, inFiles.get(key)) ? [] : [definition],
      );
      if (own[0] === undefined) return shared;
      const cached = ownSchemas.get(own[0]);
      if (cached !== undefined && jsonEqual(cached.own, own)) return cached.schema;
      const schema = schemaOf(withOwn(own));
      ownSchemas.set(own[0], { own, schema });
      return schema;
    },
    differingFromCluster(documents) {
      const definitions = withOwn(usableIn(documents));
      if (definitions.size === 0) return () => undefined; // it is asked for each document, at each key
      return (header) => {
        const definition = definitions.get(groupKindOf(header));
        return definition && differing.get(definition);
      };
    },
  };
}

const groupKindOf = ({ apiVersion = '', kind }: ManifestHeader = {}): string =>
  `${kind}.${splitApiVersion(apiVersion).group}`;

const byGroupKind = (definitions: readonly Definition[]): ReadonlyMap<string, Definition> =>
  new Map(definitions.map((definition) => [groupKindOf(definition[0]), definition]));

const definitionKind = 'CustomResourceDefinition';
const ofFiles = new WeakMap<readonly PlacedDocument[], readonly Definition[]>();
const ofDocuments = new WeakMap<ManifestDocument, readonly Definition[]>();

function definitionsIn(documents: readonly PlacedDocument[]): readonly Definition[] {
  const definitions = ofFiles.get(documents) ?? documents.flatMap(({ document }) => definitionsOf(document));
  ofFiles.set(documents, definitions);
  return definitions;
}

function definitionsOf(document: ManifestDocument): readonly Definition[] {
  const { header, text } = document;
  if (header.kind !== definitionKind && !(isList(header) && text.includes(definitionKind))) return [];
  const cached = ofDocuments.get(document);
  if (cached !== undefined) return cached;
  const object = toObject(document);
  const definitions = [isList(header) ? object?.['items'] : object]
    .flat()
    .filter((item) => (item as ManifestHeader | null | undefined)?.kind === definitionKind)
    .map(kindsOfDefinition)
    .filter((kinds) => kinds.length > 0);
  ofDocuments.set(document, definitions);
  return definitions;
}
