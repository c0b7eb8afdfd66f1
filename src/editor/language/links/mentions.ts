import { type Alias, isAlias, isMap, isScalar, isSeq, type Node, type Scalar } from 'yaml';
import { resourceRefs } from '../../../kubernetes/api/index.ts';
import type { ManifestDocument, PlacedDocument } from '../documents/document.ts';
import { keyText, mergedPairs, rangeOf, resolved } from '../documents/nodes.ts';
import { parseYaml } from '../documents/parse-yaml.ts';
import { shiftRange, type TextRange } from '../problem.ts';
import { followPath, scalarAt } from './follow-path.ts';
import { hasFreeKey, kindsNamedAt } from './name-fields.ts';

/** A scalar of a document, once for each field that gets it through aliases and merges. */
export interface Leaf {
  readonly node: Scalar | Alias;
  readonly text: string;
  readonly range: TextRange;
  /** The document's kind, and then the keys. */
  readonly path: readonly string[];
  /** The nearest map. */
  readonly parent: Node | null;
  /** The peer of a NetworkPolicy or the affinity term whose selector has it. */
  readonly term?: Node | undefined;
  /** The object that has it. */
  readonly root: Node | null;
  readonly isInlinePatch: boolean;
}

/** The name of an object, or the value of a label. */
export interface Mention extends Leaf {
  /** What it can name: kinds, `*` for any kind, `key=` for a label, or `Namespace key=` for a namespace's. */
  readonly subjects: readonly string[];
  readonly namespace: string | undefined;
  /** True in a selector that looks into several namespaces at once. */
  readonly isInAnyNamespace?: true;
  /** True where an object gets the name or the label. */
  readonly isDefinition: boolean;
  /** True if it is only a part of its scalar, as in `app=web,tier=db`. */
  readonly isPart?: true;
}

/** A mention in a file. Its range has offsets into the file. */
export interface Location extends Mention {
  readonly file: string;
  readonly placed: PlacedDocument;
}

type Position = Omit<Leaf, 'node' | 'text' | 'range'> & { readonly offset: number; readonly depth: number };

const namespaceNameLabel = 'kubernetes.io/metadata.name';
const depthMax = 64;
/** Aliases can make a small document endless. */
const nodesPerCharacterMax = 4;

/** False for the name of an object. */
export const isLabel = ({ subjects }: Mention): boolean => subjects[0]?.endsWith('=') === true;

/** All scalars of a document, with those of a kustomization's inline patches. */
export function leavesOf({ text, yaml, header }: ManifestDocument, isKustomization: boolean): readonly Leaf[] {
  const leaves: Leaf[] = [];
  let budget = text.length * nodesPerCharacterMax;
  const top = (root: Node | null, kind = scalarAt(root, 'kind') ?? '') => ({ root, parent: null, path: [kind] });
  const visit = (given: unknown, from: Position): void => {
    if (--budget < 0 || from.depth > depthMax) return;
    const node = resolved(given);
    const at = { ...from, depth: from.depth + 1 };
    if (isSeq(node)) {
      const hasObjects = at.path.join('.') === 'List.items';
      for (const item of node.items) visit(item, hasObjects ? { ...at, ...top(resolved(item)) } : at);
    } else if (isMap(node)) {
      const fields = new Map(mergedPairs(node).map((pair) => [keyText(pair), pair.value]));
      for (const [key, value] of fields) {
        const term = key === 'podSelector' || key === 'labelSelector' ? node : at.term;
        visit(value, { ...at, parent: node, term, path: [...at.path, key] });
      }
    } else if (isScalar(node) && isInlinePatch(node, at.path)) {
      const offset = text.indexOf('\n', rangeOf(node).start) + 1;
      const patch = parseYaml(text.slice(offset, rangeOf(node).end)).contents;
      visit(patch, { ...at, ...top(patch), offset, isInlinePatch: true });
    } else if (isScalar(node) && node.value !== null) {
      const written = isAlias(given) ? given : node;
      leaves.push({ ...at, node: written, text: String(node.value), range: shiftRange(rangeOf(written), at.offset) });
    }
  };
  const kind = isKustomization ? 'Kustomization' : header.kind;
  visit(yaml.contents, { ...top(yaml.contents, kind), offset: 0, depth: 0, isInlinePatch: false });
  return leaves;
}

const isInlinePatch = ({ type }: Scalar, path: readonly string[]): boolean =>
  type === 'BLOCK_LITERAL' && /^Kustomization\.(patches\w*\.patch|patchesStrategicMerge)$/.test(path.join('.'));

/** The names and labels in a scalar. `source` is the text of its document. */
export function mentionsIn(leaf: Leaf, source: string): readonly Mention[] {
  const { parent, root } = leaf;
  const path = patchedPath(leaf) ?? leaf.path;
  const [key = '', field] = [path.at(-1), path.join('.')];
  const own = scalarAt(root, 'metadata', 'namespace');
  const sibling = (name: string): string | undefined => (hasFreeKey(path) ? undefined : scalarAt(parent, name));
  const name = (subjects: readonly string[], isDefinition = false): readonly Mention[] => [
    {
      ...leaf,
      subjects,
      isDefinition,
      namespace: subjects[0] === 'Namespace' ? undefined : (sibling('namespace') ?? own),
    },
  ];
  const isOfNamespace = path[0] === 'Namespace' || path.includes('namespaceSelector');
  const label = (labelKey: string | undefined, isDefinition = false): Mention => ({
    ...leaf,
    subjects: [isOfNamespace ? `Namespace ${labelKey}=` : `${labelKey}=`],
    isDefinition,
    ...(isOfNamespace ? { namespace: undefined } : searchedNamespace(leaf.term, own)),
  });

  const kind = key === 'name' ? sibling('kind') : undefined;
  const kinds = kind === undefined ? kindsNamedAt(path) : [kind];
  const isGenerator = field.endsWith('Generator.name');
  if (kinds !== undefined) return name(kinds, isGenerator && (sibling('behavior') ?? 'create') === 'create');
  if (/^\w+\.metadata\.name$/.test(field)) return name(path.slice(0, 1), true);
  if (field.endsWith('.rules.resourceNames')) return name(kindOfRule(parent));
  if (/^(labels|commonLabels|pairs)$/.test(path.at(-2) ?? '')) return [label(key, true)];
  if (/^(matchLabels|selector)$/.test(path.at(-2) ?? '')) return [label(key)];
  if (/[sS]elector\.matchExpressions\.values$/.test(field))
    return sibling('key') === namespaceNameLabel ? name(['Namespace']) : [label(sibling('key'))];
  if (key !== 'labelSelector' || path[0] !== 'Kustomization') return [];
  const terms = source.slice(leaf.range.start, leaf.range.end).matchAll(/(?<![\w./-])([\w./-]+) *[!=]?= *([\w.-]+)/g);
  return [...terms].map(({ 0: term, 1: termKey, 2: text = '', index }) => {
    const end = leaf.range.start + index + term.length;
    return { ...label(termKey), text, range: { start: end - text.length, end }, isPart: true };
  });
}

/** A selector looks into the namespace of its object, unless its term names others. */
function searchedNamespace(
  term: Node | undefined,
  own: string | undefined,
): Pick<Mention, 'namespace' | 'isInAnyNamespace'> {
  const [list, selector] = [followPath(term, 'namespaces'), followPath(term, 'namespaceSelector')];
  const names = isSeq(list) ? list.items.map((item) => scalarAt(item)) : [];
  if (isMap(selector)) names.push(scalarAt(selector, 'matchLabels', namespaceNameLabel));
  if (names.length === 0) return { namespace: own };
  return names.length === 1 && names[0] !== undefined
    ? { namespace: names[0] }
    : { namespace: undefined, isInAnyNamespace: true };
}

/** The path that an operation of a JSON patch sets to this scalar. */
function patchedPath({ path, parent }: Leaf): readonly string[] | undefined {
  const pointer = path.join('.') === '.value' ? scalarAt(parent, 'path') : undefined;
  return pointer?.split('/').flatMap((key) => (/^(\d+|-)$/.test(key) ? [] : key.replaceAll('~1', '/')));
}

/** A name in a rule for several resources stands for several objects, so it is none of theirs. */
function kindOfRule(rule: Node | null): readonly string[] {
  const list = followPath(rule, 'resources');
  const resources = new Set(isSeq(list) ? list.items.map((item) => scalarAt(item)?.split('/')[0]) : []);
  if (resources.size !== 1) return [];
  return Object.entries(resourceRefs).flatMap(([kind, { resource }]) => (resources.has(resource) ? kind : []));
}
