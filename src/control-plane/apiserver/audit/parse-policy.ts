import { readYaml } from '../../../formats/index.ts';
import { jsonKind, messageOf, ownValue } from '../../../base/index.ts';
import {
  dns1123SubdomainErrors,
  type FieldError,
  invalid,
  isJsonObject,
  type JsonObject,
  notSupported,
  required,
} from '../../../kubernetes/api/index.ts';
import { fieldErrorsText, notAnObjectText, unknownKindText } from '../errors.ts';
import { type AuditPolicy, type AuditRule, type GroupResources, levels, auditStages } from './audit-policy.ts';

const auditApiVersion = 'audit.k8s.io/v1';

/**
 * Reads an audit policy. Throws an Error with upstream's message if it is wrong. Calls warn for smaller problems.
 * Kubernetes: audit/policy/reader.go and apis/audit/validation.
 */
export function parseAuditPolicy(text: string, warn: (text: string) => void = () => {}): AuditPolicy {
  let document: unknown;
  try {
    document = readYaml(text) ?? {};
  } catch (error) {
    throw new Error(`failed decoding: ${messageOf(error)}`);
  }
  if (!isJsonObject(document)) throw new Error(`failed decoding: ${notAnObjectText(document)}`);
  const { apiVersion = '', kind = 'Policy' } = document;
  if (apiVersion === '')
    throw new Error(`unknown group version field audit.k8s.io/__internal, Kind=${String(kind)} in policy`);
  if (apiVersion !== auditApiVersion || kind !== 'Policy')
    throw new Error(`failed decoding: ${unknownKindText(apiVersion, kind)}`);
  const unknown = new Set<string>();
  const policy = toPolicy(document, unknown);
  if (unknown.size > 0)
    warn(
      `Audit policy contains errors, falling back to lenient decoding: strict decoding error: ${[...unknown].map((field) => `unknown field ${JSON.stringify(field)}`).join(', ')}`,
    );
  const errors = validate(policy);
  if (errors.length > 0) throw new Error(fieldErrorsText(errors));
  if (policy.rules.length === 0) throw new Error('loaded illegal policy with 0 rules');
  return policy;
}

/** How a field is read, and the name of its type in Go. */
type Field =
  | { readonly type: 'text' | 'texts' | 'truth'; readonly goType: string }
  | { readonly type: 'items'; readonly goType: string; readonly itemName: string; readonly fields: Fields };
type Fields = Readonly<Record<string, Field>>;

const text: Field = { type: 'text', goType: 'string' };
const texts: Field = { type: 'texts', goType: '[]string' };
const stages: Field = { type: 'texts', goType: '[]v1.Stage' };
const truth: Field = { type: 'truth', goType: 'bool' };

const policy: Fields = {
  apiVersion: text,
  kind: text,
  omitStages: stages,
  omitManagedFields: truth,
  rules: {
    type: 'items',
    goType: '[]v1.PolicyRule',
    itemName: 'PolicyRule',
    fields: {
      level: { type: 'text', goType: 'v1.Level' },
      users: texts,
      userGroups: texts,
      verbs: texts,
      namespaces: texts,
      nonResourceURLs: texts,
      omitStages: stages,
      omitManagedFields: truth,
      resources: {
        type: 'items',
        goType: '[]v1.GroupResources',
        itemName: 'GroupResources',
        fields: { group: text, resources: texts, resourceNames: texts },
      },
    },
  },
};

function toPolicy(document: JsonObject, unknown: Set<string>): AuditPolicy {
  const { metadata: _metadata, ...own } = document;
  const found = read(own, policy, 'Policy', '', unknown) as Partial<AuditPolicy>;
  const { rules = [], omitStages, omitManagedFields } = found;
  return {
    rules: rules.map((rule) => ({ ...rule, level: rule.level ?? '' })),
    ...(omitStages === undefined ? {} : { omitStages }),
    ...(omitManagedFields === undefined ? {} : { omitManagedFields }),
  };
}

/** owner is Go's name of the structure. at is its path, with indexes. */
function read(value: JsonObject, fields: Fields, owner: string, at: string, unknown: Set<string>): JsonObject {
  const result: Record<string, unknown> = {};
  for (const [name, content] of Object.entries(value)) {
    const path = at === '' ? name : `${at}.${name}`;
    const field = ownValue(fields, name);
    if (field === undefined) unknown.add(path);
    else if (content !== null) result[name] = readField(content, field, owner, path, unknown);
  }
  return result;
}

function readField(value: unknown, field: Field, owner: string, path: string, unknown: Set<string>): unknown {
  const refuse = (content: unknown, goType: string) =>
    new Error(
      `failed decoding: json: cannot unmarshal ${jsonKind(content)} into Go struct field ${owner}.${path.replace(/\[\d+\]/g, '')} of type ${goType}`,
    );
  if (field.type === 'text' || field.type === 'truth') {
    if (typeof value !== (field.type === 'text' ? 'string' : 'boolean')) throw refuse(value, field.goType);
    return value;
  }
  if (!Array.isArray(value)) throw refuse(value, field.goType);
  const itemType = field.goType.slice('[]'.length);
  return value.map((item: unknown, index) => {
    if (field.type === 'items') {
      if (!isJsonObject(item)) throw refuse(item, itemType);
      return read(item, field.fields, field.itemName, `${path}[${index}]`, unknown);
    }
    if (typeof item !== 'string') throw refuse(item, itemType);
    return item;
  });
}

function validate(policy: AuditPolicy): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateStages(policy.omitStages, 'omitStages', errors);
  policy.rules.forEach((rule, index) => validateRule(rule, `rules[${index}]`, errors));
  return errors;
}

function validateRule(rule: AuditRule, path: string, errors: FieldError[]): void {
  const { level, nonResourceURLs = [], resources = [], namespaces = [] } = rule;
  if ((level as string) === '') errors.push(required(`${path}.level`));
  else if (!levels.includes(level)) errors.push(notSupported(`${path}.level`, level, levels));
  nonResourceURLs.forEach((url, index) => {
    if (url === '*') return;
    const at = `${path}.nonResourceURLs[${index}]`;
    if (!url.startsWith('/')) errors.push(invalid(at, url, "non-resource URL rules must begin with a '/' character"));
    if (url.slice(0, -1).includes('*'))
      errors.push(invalid(at, url, "non-resource URL wildcards '*' must be the final character of the rule"));
  });
  for (const each of resources) validateResources(each, `${path}.resources`, errors);
  validateStages(rule.omitStages, `${path}.omitStages`, errors);
  if (nonResourceURLs.length > 0 && (resources.length > 0 || namespaces.length > 0)) {
    errors.push(
      invalid(
        `${path}.nonResourceURLs`,
        nonResourceURLs,
        'rules cannot apply to both regular resources and non-resource URLs',
      ),
    );
  }
}

function validateResources(
  { group = '', resources = [], resourceNames = [] }: GroupResources,
  path: string,
  errors: FieldError[],
): void {
  if (group !== '' && group !== '*') {
    const texts = dns1123SubdomainErrors(group);
    if (texts.length > 0) errors.push(invalid(`${path}.group`, group, texts.join(',')));
  }
  if (resourceNames.length > 0 && resources.length === 0)
    errors.push(invalid(`${path}.resourceNames`, resourceNames, 'using resourceNames requires at least one resource'));
}

function validateStages(stages: readonly string[] | undefined, path: string, errors: FieldError[]): void {
  stages?.forEach((stage, index) => {
    if (!(auditStages as readonly string[]).includes(stage))
      errors.push(invalid(`${path}[${index}]`, stage, `allowed stages are ${auditStages.join(',')}`));
  });
}
