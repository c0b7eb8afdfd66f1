/** Only the start of a text is checked, because a manifest names its kind there. */
const lengthMax = 16 * 1024;

/** True if a YAML text looks like a Kubernetes manifest: it has an apiVersion and a kind at the top level. */
export function looksLikeManifest(text: string): boolean {
  const head = text.slice(0, lengthMax);
  return /^apiVersion:[ \t]*\S/m.test(head) && /^kind:[ \t]*\S/m.test(head);
}
