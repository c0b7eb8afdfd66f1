import { allOf, each, fields, must, needed, validateDnsSubdomain, validateFields } from '../../field-checks.ts';
import { type FieldError, invalid, required } from '../../field-error.ts';
import { validateIp } from '../../ip.ts';
import { regexText, subdomainLengthMax } from '../../names.ts';
import type { HostAlias, PodDNSConfig } from '../../types.ts';

// Search paths may contain underscores.
const searchPattern = /^_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*$/;
const searchText = regexText(
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must start and end with an alphanumeric character",
  '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*',
  'example.com',
);
const nameserversMax = 3;
const searchesMax = 32;
const searchCharactersMax = 2048;

/** Kubernetes: core validation, validatePodDNSConfig. */
export function validateDnsConfig(
  config: PodDNSConfig | undefined,
  dnsPolicy: string | undefined,
  path: string,
  errors: FieldError[],
): void {
  if (dnsPolicy === 'None') {
    if (!config) {
      errors.push(required(path, 'must provide `dnsConfig` when `dnsPolicy` is None'));
      return;
    }
    if (!config.nameservers?.length) {
      errors.push(required(`${path}.nameservers`, 'must provide at least one DNS nameserver when `dnsPolicy` is None'));
      return;
    }
  }
  validateFields(config ?? {}, path, errors, {
    nameservers: allOf(
      must((list) => list.length <= nameserversMax, `must not have more than ${nameserversMax} nameservers`),
      each(validateIp),
    ),
    searches: allOf(
      must((list) => list.length <= searchesMax, `must not have more than ${searchesMax} search paths`),
      must(
        (list) => list.join(' ').length <= searchCharactersMax,
        `must not have more than ${searchCharactersMax} characters (including spaces) in the search list`,
      ),
      each(validateSearch),
    ),
    options: each(({ name }, at) => needed(undefined, 'must not be empty')(name, at, errors)),
  });
}

function validateSearch(search: string, path: string, errors: FieldError[]): void {
  if (search === '.') return;
  const name = search.endsWith('.') ? search.slice(0, -1) : search;
  if (name.length > subdomainLengthMax || !searchPattern.test(name)) errors.push(invalid(path, name, searchText));
}

/** Kubernetes: core validation, ValidateHostAliases. */
export const validateHostAliases = each(fields<HostAlias>({ ip: validateIp, hostnames: each(validateDnsSubdomain) }));
