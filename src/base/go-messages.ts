// Small pieces of Go's messages, which Kubernetes and its tools pass on to their users.

/** The kind of a JSON value in the errors of encoding/json, for example: cannot unmarshal bool into …. */
export function jsonKind(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
}

/** A list as %q prints it: ["a" "b"]. */
export function quotedList(items: readonly string[]): string {
  return `[${items.map((item) => JSON.stringify(item)).join(' ')}]`;
}

/** One message as it is, or several different ones as [a, b]. Kubernetes: util/errors, Aggregate. */
export function aggregateText(messages: Iterable<string>): string {
  const distinct = [...new Set(messages)];
  return distinct.length === 1 ? distinct.join('') : `[${distinct.join(', ')}]`;
}

/** Returns undefined if the text is neither true nor false. Go: strconv.ParseBool. */
export function parseBool(text: string | undefined = ''): boolean | undefined {
  if (/^(?:1|t|T|true|True|TRUE)$/.test(text)) return true;
  return /^(?:0|f|F|false|False|FALSE)$/.test(text) ? false : undefined;
}

/** Quotes a text like Go's %q. */
export function goQuote(text: string): string {
  return JSON.stringify(text).replace(/\\(?:u00(..)|.)/g, (escape, code) => (code ? `\\x${code}` : escape));
}

/** What can be wrong with a certificate and its key. Go: tls.X509KeyPair. */
export const identityErrors = {
  certificate: 'tls: failed to find any PEM data in certificate input',
  key: 'tls: failed to find any PEM data in key input',
  mismatch: 'tls: private key does not match public key',
} as const;
