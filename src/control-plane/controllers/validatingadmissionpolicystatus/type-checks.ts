import {
  splitApiVersion,
  type ObjectSchema,
  type ResourceRef,
  schemaOfKind,
  type ValidatingAdmissionPolicy,
} from '../../../kubernetes/api/index.ts';
import {
  authorizerType,
  type CelType,
  type Checked,
  compile,
  dyn,
  namespaceType,
  policyStruct,
  requestType,
  variablesType,
  variableType,
} from '../../../kubernetes/cel/index.ts';
import { type KindType, kindType } from './schema-types.ts';

/** Each rule is checked against at most this many kinds. */
const kindsMax = 10;

interface Kind {
  /** For example: apps/v1, Kind=Deployment. */
  readonly text: string;
  readonly type: KindType;
}

interface ExpressionWarning {
  readonly fieldRef: string;
  readonly warning: string;
}

/** The type errors in a policy's expressions, for the kinds it matches. Kubernetes: policy/validating, TypeChecker. */
export function typeWarnings(
  policy: ValidatingAdmissionPolicy,
  served: readonly Pick<ResourceRef<never>, 'group' | 'version' | 'resource' | 'kind'>[],
  suffix: string,
): readonly ExpressionWarning[] {
  const kinds = kindsOf(policy, served, suffix);
  const warnings: ExpressionWarning[] = [];
  const check = (fieldRef: string, expression: string): void => {
    const warning = kinds
      .flatMap(({ text, type }) => {
        const problem = checkAgainst(policy, expression, type, suffix);
        return problem === undefined ? [] : [`${text}: ${problem}\n`];
      })
      .join('\n');
    if (warning !== '') warnings.push({ fieldRef, warning });
  };
  policy.spec.validations?.forEach(({ expression, messageExpression = '' }, index) => {
    check(`spec.validations[${index}].expression`, expression);
    if (messageExpression !== '') check(`spec.validations[${index}].messageExpression`, messageExpression);
  });
  return warnings;
}

/** The kinds that the rules name without wildcards, if they have a built-in schema. */
function kindsOf(
  policy: ValidatingAdmissionPolicy,
  served: Parameters<typeof typeWarnings>[1],
  suffix: string,
): readonly Kind[] {
  const found = new Map<string, Kind>();
  for (const { apiGroups = [], apiVersions = [], resources = [] } of policy.spec.matchConstraints?.resourceRules ??
    []) {
    if ([...apiGroups, ...apiVersions].some((name) => name.includes('*'))) continue;
    const matched = served.filter(
      ({ group, version, resource }) =>
        apiGroups.includes(group) && apiVersions.includes(version) && resources.includes(resource),
    );
    for (const { group, version, kind } of matched.slice(0, kindsMax)) {
      const schema = schemaOfKind(group, version, kind);
      const text = `${group}/${version}, Kind=${kind}`;
      if (schema !== undefined) found.set(text, { text, type: kindType(schema, `${kind}${suffix}`) });
    }
    if (matched.length >= kindsMax) break;
  }
  return [...found.values()].sort((left, right) => (left.text < right.text ? -1 : 1));
}

function checkAgainst(
  { spec }: ValidatingAdmissionPolicy,
  expression: string,
  { type, struct }: KindType,
  suffix: string,
): string | undefined {
  const params = spec.paramKind === undefined ? undefined : paramsType(spec.paramKind, suffix);
  const variables = new Map<string, CelType>();
  const declared = new Map([
    ['object', type],
    ['oldObject', type],
    ['namespaceObject', namespaceType],
    ['request', requestType],
    ['authorizer', authorizerType],
    ['variables', variablesType],
    ...(spec.paramKind === undefined ? [] : [['params', params?.type ?? dyn] as const]),
  ]);
  const check = (text: string): Checked | string =>
    compile(text, {
      variables: declared,
      struct: (name) =>
        name === variablesType.name
          ? { field: (field) => variables.get(field) }
          : (policyStruct(name) ?? struct(name) ?? params?.struct(name)),
    });
  for (const variable of spec.variables ?? []) {
    const checked = check(variable.expression);
    variables.set(variable.name, typeof checked === 'string' ? dyn : variableType(checked.type));
  }
  const checked = check(expression);
  return typeof checked === 'string' ? checked : undefined;
}

function paramsType(
  { apiVersion = '', kind = '' }: { readonly apiVersion?: string; readonly kind?: string },
  suffix: string,
): KindType | undefined {
  const { group, version } = splitApiVersion(apiVersion);
  const schema: ObjectSchema | undefined = schemaOfKind(group, version, kind);
  return schema === undefined ? undefined : kindType(schema, `${kind}${suffix}`);
}
