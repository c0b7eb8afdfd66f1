// Rules for names. Each function returns upstream's error messages for a value. An empty list means that it is valid.
// Kubernetes: apimachinery/pkg/util/validation.

const label1123Pattern = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const subdomain1123Pattern = `${label1123Pattern}(\\.${label1123Pattern})*`;
const label1035Pattern = '[a-z]([-a-z0-9]*[a-z0-9])?';
const qualifiedNamePattern = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';

const label1123 = whole(label1123Pattern);
const subdomain1123 = whole(subdomain1123Pattern);
const label1035 = whole(label1035Pattern);
const qualifiedName = whole(qualifiedNamePattern);
const labelValue = whole(`(${qualifiedNamePattern})?`);

const wildcardSubdomainPattern = `\\*\\.${subdomain1123Pattern}`;
const wildcardSubdomain = whole(wildcardSubdomainPattern);
const wildcardText =
  "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character";

const label1123Text =
  "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character";
const subdomain1123Text =
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character";
const label1035Text =
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character";
const qualifiedNameText =
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character";
const labelValueText =
  "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character";

/** The most characters in a DNS label, in a label value, and in the name part of a qualified name. */
const labelLengthMax = 63;
/** The most characters in a DNS subdomain. Most objects' names follow this rule. */
export const subdomainLengthMax = 253;

/** Not frozen, because a loop over a frozen list is slow. */
const none: readonly string[] = [];

function whole(pattern: string): RegExp {
  return new RegExp(`^${pattern}$`);
}

/** The message "must be no more than 63 characters". */
function maxLengthText(lengthMax: number): string {
  return `must be no more than ${lengthMax} characters`;
}

/** The same message for labels, whose rules count bytes. Kubernetes: api/validate/content. */
function maxBytesText(lengthMax: number): string {
  return `must be no more than ${lengthMax} bytes`;
}

/** Adds examples and the regular expression to a rule's message. Kubernetes: validation.RegexError. */
export function regexText(text: string, pattern: string, ...examples: readonly string[]): string {
  if (examples.length === 0) return `${text} (regex used for validation is '${pattern}')`;
  return `${text} (e.g. ${examples.map((example) => `'${example}', `).join(' or ')}regex used for validation is '${pattern}')`;
}

/** Checks a name such as my-name: one DNS label by RFC 1123. */
export function dns1123LabelErrors(value: string): readonly string[] {
  if (value.length <= labelLengthMax && label1123.test(value)) return none;
  const errors: string[] = [];
  if (value.length > labelLengthMax) errors.push(maxLengthText(labelLengthMax));
  if (!label1123.test(value)) {
    errors.push(
      subdomain1123.test(value)
        ? 'must not contain dots'
        : regexText(label1123Text, label1123Pattern, 'my-name', '123-abc'),
    );
  }
  return errors;
}

/** Checks a name such as example.com: DNS labels joined by dots. */
export function dns1123SubdomainErrors(value: string): readonly string[] {
  if (value.length <= subdomainLengthMax && subdomain1123.test(value)) return none;
  const errors: string[] = [];
  if (value.length > subdomainLengthMax) errors.push(maxLengthText(subdomainLengthMax));
  if (!matchesBounded(subdomain1123, value))
    errors.push(regexText(subdomain1123Text, subdomain1123Pattern, 'example.com'));
  return errors;
}

/** Checks a name such as abc-123, for Services: a DNS label that starts with a letter. */
export function dns1035LabelErrors(value: string): readonly string[] {
  if (value.length <= labelLengthMax && label1035.test(value)) return none;
  const errors: string[] = [];
  if (value.length > labelLengthMax) errors.push(maxLengthText(labelLengthMax));
  if (!label1035.test(value)) errors.push(regexText(label1035Text, label1035Pattern, 'my-name', 'abc-123'));
  return errors;
}

/** Checks the key of a label or annotation, or any name such as example.com/MyName. */
export function qualifiedNameErrors(value: string): readonly string[] {
  if (value.length <= labelLengthMax && qualifiedName.test(value)) return none;
  const parts = value.split('/');
  const ruleText = regexText(qualifiedNameText, qualifiedNamePattern, 'MyName', 'my.name', '123-abc');
  if (parts.length > 2)
    return [`a valid label key ${ruleText} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`];
  const errors: string[] = [];
  const name = parts.at(-1) ?? '';
  const prefix = parts.length === 2 ? parts[0] : undefined;
  if (prefix === '') errors.push('prefix part must be non-empty');
  else if (prefix !== undefined)
    for (const error of dns1123SubdomainErrors(prefix).map((text) => `prefix part ${text}`)) errors.push(error);
  if (name === '') errors.push('name part must be non-empty');
  else if (name.length > labelLengthMax) errors.push(`name part ${maxBytesText(labelLengthMax)}`);
  if (!qualifiedName.test(name)) errors.push(`name part ${ruleText}`);
  return errors.length === 0 ? none : errors;
}

/** Checks the value of a label. '' is valid. */
export function labelValueErrors(value: string): readonly string[] {
  if (value.length <= labelLengthMax && labelValue.test(value)) return none;
  const errors: string[] = [];
  if (value.length > labelLengthMax) errors.push(maxBytesText(labelLengthMax));
  if (!labelValue.test(value))
    errors.push(regexText(labelValueText, `(${qualifiedNamePattern})?`, 'MyValue', 'my_value', '12345'));
  return errors;
}

/** Checks a name that becomes one segment of a URL path, such as the names of RBAC objects. */
export function pathSegmentNameErrors(value: string): readonly string[] {
  if (value === '.' || value === '..') return [`may not be '${value}'`];
  const errors: string[] = [];
  if (value.includes('/')) errors.push("may not contain '/'");
  if (value.includes('%')) errors.push("may not contain '%'");
  return errors.length === 0 ? none : errors;
}

/** Checks a host name with a wildcard, such as *.example.com. Kubernetes: validation.IsWildcardDNS1123Subdomain. */
export function wildcardSubdomainErrors(value: string): readonly string[] {
  const errors: string[] = [];
  if (value.length > subdomainLengthMax) errors.push(maxLengthText(subdomainLengthMax));
  if (!matchesBounded(wildcardSubdomain, value))
    errors.push(regexText(wildcardText, wildcardSubdomainPattern, '*.example.com'));
  return errors.length === 0 ? none : errors;
}

/** Checks the name of a container's port. */
export function portNameErrors(value: string): readonly string[] {
  const errors: string[] = [];
  if (value.length > 15) errors.push(maxLengthText(15));
  if (!/^[-a-z0-9]+$/.test(value))
    errors.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)');
  if (!/[a-z]/.test(value)) errors.push('must contain at least one letter (a-z)');
  if (value.includes('--')) errors.push('must not contain consecutive hyphens');
  if (value.startsWith('-') || value.endsWith('-')) errors.push('must not begin or end with a hyphen');
  return errors.length === 0 ? none : errors;
}

/** Checks a port number of TCP, UDP or SCTP. */
export function portNumberErrors(value: number): readonly string[] {
  return value >= 1 && value <= 65535 ? none : ['must be between 1 and 65535, inclusive'];
}

/** Checks a key in a ConfigMap or Secret. Each key can become a file name. */
export function configMapKeyErrors(value: string): readonly string[] {
  const errors: string[] = [];
  if (value.length > subdomainLengthMax) errors.push(maxLengthText(subdomainLengthMax));
  if (!/^[-._a-zA-Z0-9]+$/.test(value)) {
    errors.push(
      regexText(
        "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
        '[-._a-zA-Z0-9]+',
        'key.name',
        'KEY_NAME',
        'key-name',
      ),
    );
  }
  if (value === '.' || value === '..') errors.push(`must not be '${value}'`);
  else if (value.startsWith('..')) errors.push("must not start with '..'");
  return errors.length === 0 ? none : errors;
}

/** Checks the name of an environment variable. Since Kubernetes 1.32, all printable ASCII except '=' is allowed. */
export function environmentNameErrors(value: string): readonly string[] {
  if (value === '') return ['environment variable name must be non-empty'];
  if (/^[ -<>-~]+$/.test(value)) return none;
  return ["a valid environment variable name must consist only of printable ASCII characters other than '='"];
}

/** Checks the name of a header in an HTTP probe. */
export function httpHeaderNameErrors(value: string): readonly string[] {
  if (/^[-A-Za-z0-9]+$/.test(value)) return none;
  return [
    regexText("a valid HTTP header must consist of alphanumeric characters or '-'", '[-A-Za-z0-9]+', 'X-Header-Name'),
  ];
}

/**
 * Prepares a generateName for a check: a dash at its end is fine, because more text will follow.
 * Kubernetes: maskTrailingDash.
 */
export function maskTrailingDash(name: string): string {
  return name.length > 1 && name.endsWith('-') ? `${name.slice(0, -2)}a` : name;
}

/** The alphabet for generated names. It has no vowels, so that no words appear. Kubernetes: util/rand. */
const safeAlphabet = 'bcdfghjklmnpqrstvwxz2456789';

/** Adds five random characters to base. next() returns numbers in [0, 1). Kubernetes: apiserver/pkg/storage/names. */
export function generateName(base: string, next: () => number): string {
  return base.slice(0, labelLengthMax - 5) + randomSuffix(5, next);
}

/** Creates a text of random characters from the safe alphabet. */
export function randomSuffix(length: number, next: () => number): string {
  let text = '';
  for (let count = 0; count < length; count++) text += safeAlphabet[Math.floor(next() * safeAlphabet.length)];
  return text;
}

/** Encodes a number or hash in the safe alphabet, e.g. pod-template-hash. Kubernetes: util/rand, SafeEncodeString. */
export function safeEncode(text: string): string {
  let encoded = '';
  for (let index = 0; index < text.length; index++)
    encoded += safeAlphabet[text.charCodeAt(index) % safeAlphabet.length];
  return encoded;
}

/** Matches a pattern, but refuses very long texts at once, to save time. */
function matchesBounded(pattern: RegExp, value: string): boolean {
  return value.length <= 65536 && pattern.test(value);
}

/** True for the namespaces of the cluster's own objects. Upstream reserves this prefix for them. */
export function isSystemNamespace(namespace: string | undefined): boolean {
  return namespace?.startsWith('kube-') === true;
}
