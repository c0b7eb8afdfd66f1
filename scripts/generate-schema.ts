// Writes src/kubernetes/api/generated/: structure.ts has the schema of every Kubernetes type in one compact text, descriptions.ts
// has the documentation, types.ts the TypeScript types. The structure and the types come from src/kubernetes/api/schema/facts.json
// (see scripts/facts.ts), the documentation from kubernetes-models. Run: npm run generate
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { type FindModel, type Model, readModels } from './api-descriptions.ts';
import { type FactExtra, type Facts, factsFile, meta } from './facts.ts';
import { generateTypes } from './generate-types.ts';
import { root } from './root.ts';

/** A definition in structure.ts. src/kubernetes/api/schema/built-in-schemas.ts reads it. */
interface Definition {
  readonly name: string;
  readonly isKind: boolean;
  readonly atomic: boolean;
  /** discriminator=member:GoName,… if the type is a union. */
  readonly union: string;
  readonly fields: readonly Field[];
}

interface Field {
  /** null: in JSON, the fields of the type belong directly to this definition. In protobuf they are a message. */
  readonly name: string | null;
  readonly type: TypeNode;
  readonly proto: number;
  readonly extra: FactExtra;
}

type TypeNode =
  | { readonly kind: 'scalar'; readonly code: string }
  | { readonly kind: 'named-string'; readonly goType: string; readonly values: readonly string[] }
  | { readonly kind: 'definition'; readonly name: string }
  | { readonly kind: 'pointer'; readonly of: TypeNode }
  | { readonly kind: 'list'; readonly of: TypeNode }
  | { readonly kind: 'map'; readonly of: TypeNode };

const scalars: Readonly<Record<string, string>> = {
  string: 's',
  bool: 'b',
  int32: 'i',
  int: 'l',
  int64: 'l',
  uint64: 'l',
  float64: 'f',
  '[]byte': 'y',
  'resource.Quantity': 'Q',
  'intstr.IntOrString': 'I',
  Time: 'T',
  'metav1.Time': 'T',
  MicroTime: 'M',
  'metav1.MicroTime': 'M',
  'metav1.Duration': 'D',
  'time.Duration': 'D',
  'runtime.RawExtension': 'R',
  'runtime.Object': 'R',
  FieldsV1: 'F',
  Verbs: 'V',
  ExtraValue: 'V',
  'authenticationv1.ExtraValue': 'V',
  any: 'J',
  'interface{}': 'J',
  JSON: 'X',
  JSONSchemaPropsOrBool: 'B',
  JSONSchemaPropsOrArray: 'A',
  JSONSchemaPropsOrStringArray: 'S',
};

const groups: Readonly<Record<string, string>> = {
  core: '',
  apps: 'apps',
  batch: 'batch',
  autoscaling: 'autoscaling',
  policy: 'policy',
  rbac: 'rbac.authorization.k8s.io',
  flowcontrol: 'flowcontrol.apiserver.k8s.io',
  apiextensions: 'apiextensions.k8s.io',
  apiregistration: 'apiregistration.k8s.io',
  meta: '',
};

/** Writes src/kubernetes/api/generated/. */
export async function generateSchema(): Promise<void> {
  const facts = JSON.parse(readFileSync(path.join(root, factsFile), 'utf8')) as Facts;
  const definitions = [...fromFacts(facts)].sort((a, b) => (a.name < b.name ? -1 : 1));
  const folder = path.join(root, 'src/kubernetes/api/generated');
  mkdirSync(folder, { recursive: true });
  writeIfChanged(path.join(folder, 'types.ts'), generateTypes(facts));
  const structure = writeStructure(definitions);
  const descriptions = writeDescriptions(definitions, readModels());
  writeIfChanged(
    path.join(folder, 'structure.ts'),
    `/** Made by scripts/generate-schema. */\nexport const structureText: string = ${JSON.stringify(structure)};\n`,
  );
  writeIfChanged(
    path.join(folder, 'descriptions.ts'),
    `/** Made by scripts/generate-schema. */\nexport const descriptionsText: string = ${JSON.stringify(descriptions)};\n`,
  );
}

/** Leaves an equal file alone: scripts/test.ts checks the types while the build runs this again. */
function writeIfChanged(file: string, text: string): void {
  if (!existsSync(file) || readFileSync(file, 'utf8') !== text) writeFileSync(file, text);
}

function fromFacts(facts: Facts): readonly Definition[] {
  const atomic = new Set(facts.atomicStructs);
  return Object.entries(facts.types).map(([name, fields]) => {
    const folder = name.slice(0, name.lastIndexOf('.'));
    const isKind = fields.some(([, type, , extra]) => extra?.inline === true && type.includes('TypeMeta'));
    const own = fields.filter(([, type]) => !(type === 'TypeMeta' || type === 'metav1.TypeMeta'));
    return {
      name,
      isKind,
      atomic: atomic.has(name),
      union: unionText(facts, name),
      fields: [
        ...(isKind ? typeMetaFields() : []),
        ...own.map(([field, type, proto, extra = {}]) => ({
          name: extra.inline === true ? null : field,
          type: parseGoType(facts, folder, type),
          proto,
          extra,
        })),
      ],
    };
  });
}

function unionText(facts: Facts, name: string): string {
  const [discriminator, members] = facts.unions[name] ?? [];
  return members === undefined
    ? ''
    : `${discriminator}=${Object.entries(members)
        .map((member) => member.join(':'))
        .join(',')}`;
}

/** The full names that the short name of a Go type can mean in a package. */
function fullNames(folder: string, goType: string): readonly string[] {
  const [alias = '', short] = goType.split('.');
  if (short === undefined) return [`${folder}.${goType}`];
  if (alias === 'metav1') return [meta + short];
  return [`io.k8s.api.${alias.slice(0, -2)}.v1.${short}`];
}

function typeMetaFields(): readonly Field[] {
  const type: TypeNode = { kind: 'scalar', code: 's' };
  return ['apiVersion', 'kind'].map((name) => ({ name, type, proto: 0, extra: {} }));
}

function parseGoType(facts: Facts, folder: string, goType: string): TypeNode {
  const scalar = scalars[goType];
  if (scalar !== undefined) return { kind: 'scalar', code: scalar };
  if (goType.startsWith('*')) return { kind: 'pointer', of: parseGoType(facts, folder, goType.slice(1)) };
  if (goType.startsWith('[]')) return { kind: 'list', of: parseGoType(facts, folder, goType.slice(2)) };
  const map = /^map\[[^\]]+\](.*)$/.exec(goType);
  if (map !== null) return { kind: 'map', of: parseGoType(facts, folder, map[1] ?? '') };
  for (const name of fullNames(folder, goType)) {
    if (facts.types[name] !== undefined) return { kind: 'definition', name };
    const alias = facts.aliases[name];
    if (alias === undefined) continue;
    if (alias !== 'string') return parseGoType(facts, name.slice(0, name.lastIndexOf('.')), alias);
    return { kind: 'named-string', goType: name.split('.').slice(-2).join('.'), values: facts.enums[name] ?? [] };
  }
  // String types that the facts don't list, e.g. types.UID.
  return {
    kind: 'named-string',
    goType: goType.includes('.') ? goType.replace(/^(metav1|corev1|apiv1)\./, 'v1.') : `v1.${goType}`,
    values: [],
  };
}

/**
 * One line for each named string (`~goType,value,…`), then one for each definition: name, flags ('a': atomic, 'u…': a
 * union), the kind (group/version/Kind), then its fields; parts are separated by tabs. A field is `name type
 * protobufNumber options`.
 */
function writeStructure(definitions: readonly Definition[]): string {
  const indexOf = new Map(definitions.map(({ name }, index) => [name, index]));
  const namedStrings: string[] = [];
  const typeText = (type: TypeNode): string => {
    if (type.kind === 'scalar') return type.code;
    if (type.kind === 'pointer') return `*${typeText(type.of)}`;
    if (type.kind === 'list') return `[${typeText(type.of)}`;
    if (type.kind === 'map') return `{${typeText(type.of)}`;
    if (type.kind === 'definition') return `@${indexOf.get(type.name)}`;
    const line = [type.goType, ...type.values].join(',');
    if (!namedStrings.includes(line)) namedStrings.push(line);
    return `~${namedStrings.indexOf(line)}`;
  };
  const lines = definitions.map(({ name, isKind, atomic, union, fields }) =>
    [
      name,
      `${atomic ? 'a' : ''}${union === '' ? '' : `u${union}`}`,
      kindOf(name, isKind),
      ...fields.map((field) =>
        `${field.name ?? '-'} ${typeText(field.type)} ${field.proto} ${optionText(field.extra)}`.trimEnd(),
      ),
    ].join('\t'),
  );
  return [...namedStrings.map((line) => `~${line}`), ...lines].join('\n');
}

function optionText(extra: FactExtra): string {
  const options: string[] = [];
  if (extra.required === true) options.push('!');
  if (extra.patchStrategy !== undefined) options.push(`p${extra.patchStrategy}`);
  if (extra.patchMergeKey !== undefined) options.push(`k${extra.patchMergeKey}`);
  if (extra.listType !== undefined) options.push(`l${extra.listType}`);
  if (extra.listMapKeys !== undefined) options.push(`K${extra.listMapKeys.join(',')}`);
  if (extra.mapType !== undefined) options.push(`t${extra.mapType}`);
  if (extra.structType !== undefined) options.push(`t${extra.structType}`);
  if (extra.default !== undefined) options.push(`d${extra.default}`);
  if (extra.written === true) options.push('w');
  if (extra.mandatory === true) options.push('m');
  return options.join(' ');
}

function kindOf(name: string, isKind: boolean): string {
  if (!isKind) return '';
  const parts = name.split('.');
  const [packageName = '', version = '', kind = ''] = parts.slice(-3);
  // Options, lists and tables of meta/v1 are in every group.
  const isMeta = name.startsWith(meta);
  if (
    isMeta &&
    !['Status', 'APIVersions', 'APIGroup', 'APIGroupList', 'APIResourceList', 'DeleteOptions'].includes(kind)
  )
    return '';
  return `${groups[packageName] ?? `${packageName}.k8s.io`}/${version}/${kind}`;
}

/**
 * For each definition, in order, one line: the numbers of its own text and of its fields' texts; after an empty line
 * the texts, as JSON strings.
 */
function writeDescriptions(definitions: readonly Definition[], findModel: FindModel): string {
  const texts = new Map<string, number>([['', 0]]);
  const numberOf = (text: string): string => {
    if (!texts.has(text)) texts.set(text, texts.size);
    return (texts.get(text) ?? 0).toString(36);
  };
  const lines = definitions.map((definition) => {
    const model = modelOf(definition, definitions, findModel);
    return [
      model?.description ?? '',
      ...definition.fields.map(({ name }) => (name === null ? '' : (model?.fields.get(name) ?? ''))),
    ]
      .map(numberOf)
      .join(' ');
  });
  return [...lines, '', ...[...texts.keys()].map((text) => JSON.stringify(text))].join('\n');
}

/** An embedded struct may have no model. Then its texts come from a struct that embeds it. */
function modelOf({ name }: Definition, definitions: readonly Definition[], findModel: FindModel): Model | undefined {
  const model = findModel(name);
  if (model !== undefined) return model;
  const embedder = definitions.find(({ fields }) =>
    fields.some((field) => field.name === null && field.type.kind === 'definition' && field.type.name === name),
  );
  const found = embedder === undefined ? undefined : modelOf(embedder, definitions, findModel);
  return found === undefined ? undefined : { ...found, description: '' };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await generateSchema();
