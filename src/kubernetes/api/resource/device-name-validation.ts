import { validateDriverName } from '../core/persistent-volume-source-validation.ts';
import { allOf, atMostBytes, atMostCharacters, must, needed, validateDnsSubdomain } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import { regexText } from '../names.ts';

const poolNameLengthMax = 253;
const identifierLengthMax = 32;
const identifierPattern = '[A-Za-z_][A-Za-z0-9_]*';
const identifierText =
  "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_'";
const identifier = new RegExp(`^${identifierPattern}$`);
const normalizedUid = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/;
const anyUid = /^(urn:uuid:|\{)?[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}\}?$/i;

/** Checks a pool name: subdomains joined by slashes. Kubernetes: resource validation, validatePoolName. */
export const validatePoolName = needed((name: string, path, errors) => {
  atMostCharacters(poolNameLengthMax)(name, path, errors);
  for (const part of name.split('/')) validateDnsSubdomain(part, path, errors);
});

/**
 * Checks the key of an attribute or capacity: an identifier, with or without a domain.
 * Kubernetes: validateQualifiedName.
 */
export function validateQualifiedKey(name: string, path: string, errors: FieldError[]): void {
  const parts = name.split('/');
  const [first = '', second = ''] = parts;
  if (parts.length === 1) validateIdentifier(first, path, errors);
  if (parts.length !== 2) return;
  if (first === '') errors.push(invalid(path, '', 'the domain must not be empty'));
  else validateDriverName(first, path, errors);
  if (second === '') errors.push(invalid(path, '', 'the name must not be empty'));
  else validateIdentifier(second, path, errors);
}

const validateIdentifier = allOf<string>(
  atMostBytes(identifierLengthMax),
  must((name) => identifier.test(name), regexText(identifierText, identifierPattern, 'my_name', 'MY_NAME', 'MyName')),
);

/** Like validateQualifiedKey, but the domain is required. Kubernetes: validateFullyQualifiedName. */
export function validateFullyQualifiedKey(name: string, path: string, errors: FieldError[]): void {
  validateQualifiedKey(name, path, errors);
  if (!name.includes('/'))
    errors.push(invalid(path, name, 'a fully qualified name must be a domain and a name separated by a slash'));
}

/** Kubernetes: resource validation, validateUID. */
export function validateUid(uid: string, path: string, errors: FieldError[]): void {
  if (normalizedUid.test(uid)) return;
  const text = anyUid.test(uid)
    ? 'uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters'
    : `error validating uid: ${[32, 36, 38, 45].includes(uid.length) ? 'invalid UUID format' : `invalid UUID length: ${uid.length}`}`;
  errors.push(invalid(path, uid, text));
}
