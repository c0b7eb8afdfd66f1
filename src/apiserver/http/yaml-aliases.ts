import { type Document, isAlias, isCollection, isNode, isPair, isScalar } from 'yaml';

/** The most nodes and letters that aliases may add to a body. */
const addedSizeMax = 1024 * 1024;

/**
 * Replaces each alias by the node that it names. Throws if the document grows too much. The library's own way reads the
 * whole document for an alias, and its limit misses aliases of empty lists.
 */
export function expandAliases(document: Document): void {
  /** An anchor has a size once its node has been read to the end. */
  const anchors = new Map<string, { readonly node: unknown; size?: number }>();
  let writtenSize = 0;
  let addedSize = 0;
  const follow = (name: string): unknown => {
    const anchor = anchors.get(name);
    if (anchor === undefined) throw new Error(`yaml: unknown anchor '${name}' referenced`);
    if (anchor.size === undefined) throw new Error('yaml: exceeded max depth'); // it contains itself
    addedSize += anchor.size;
    if (addedSize > addedSizeMax) throw new Error('yaml: document contains excessive aliasing');
    return anchor.node;
  };
  const expand = (node: unknown): unknown => {
    if (isAlias(node)) return follow(node.source);
    const anchor: { node: unknown; size?: number } = { node };
    if (isNode(node) && node.anchor !== undefined) anchors.set(node.anchor, anchor);
    const sizeBefore = writtenSize + addedSize;
    writtenSize += 1 + (isScalar(node) ? (node.source?.length ?? 0) : 0);
    if (isPair(node)) [node.key, node.value] = [expandKey(node.key), expand(node.value)];
    else if (isCollection(node)) node.items = node.items.map(expand);
    anchor.size = writtenSize + addedSize - sizeBefore;
    return node;
  };
  /** A key keeps its own place in the text, for the message about a duplicate. */
  const expandKey = (written: unknown): unknown => {
    const key = checkKey(expand(written));
    return isAlias(written) && isScalar(key) ? Object.assign(key.clone(), { range: written.range }) : key;
  };
  expand(document.contents);
}

/** Upstream refuses such keys too. The library would write them out as YAML, which takes minutes if they are nested. */
function checkKey(key: unknown): unknown {
  if (isCollection(key)) throw new Error('yaml: invalid map key: a list or a map cannot be a key');
  return key;
}
