/** Checks a values.schema.json itself, as the metaschemas of JSON Schema do. */
import { ownValue } from '../../../base/index.ts';
import { isYamlMap } from '../../../formats/index.ts';
import { quoted } from './schema-keywords.ts';

type Form = 'schema' | 'schemas' | 'namedSchemas' | 'strings' | 'array' | 'object' | 'string' | 'number' | 'boolean';

const keywordsOf: Readonly<Record<Form, string>> = {
  schema: 'not if then else contains propertyNames items additionalItems additionalProperties unevaluatedProperties',
  schemas: 'allOf anyOf oneOf prefixItems',
  namedSchemas: 'properties patternProperties dependentSchemas definitions $defs',
  strings: 'required',
  array: 'enum',
  object: 'dependencies dependentRequired',
  string: '$schema $ref format pattern title description',
  number:
    'minProperties maxProperties minItems maxItems minLength maxLength minContains maxContains minimum maximum exclusiveMinimum exclusiveMaximum multipleOf',
  boolean: 'uniqueItems',
};
const forms = Object.fromEntries(
  Object.entries(keywordsOf).flatMap(([form, keywords]) => keywords.split(' ').map((word) => [word, form as Form])),
);

/** Throws with Helm's words at the first keyword whose value is of the wrong kind. */
export function checkSchemaForm(root: unknown): void {
  const draft = isYamlMap(root) && typeof root['$schema'] === 'string' ? root['$schema'] : '';
  const formOf = (keyword: string, value: unknown): Form | undefined => {
    if (keyword === 'items' && Array.isArray(value) && /draft-0\d|2019-09/.test(draft)) return 'schemas';
    if (keyword.startsWith('exclusive') && draft.includes('draft-04')) return 'boolean';
    return ownValue(forms, keyword);
  };
  const check = (value: unknown, form: Form, at: string): void => {
    const got = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
    const kinds = { schema: 'boolean or object', schemas: 'array', strings: 'array', namedSchemas: 'object' };
    const want = ownValue<string>(kinds, form) ?? form;
    if (!want.includes(got))
      throw new Error(
        `"file:///values.schema.json#" is not valid against metaschema: jsonschema validation failed with ${quoted(draft.replace(/#?$/, '#').replace(/^#$/, 'https://json-schema.org/draft/2020-12/schema#'))}\n- at ${quoted(at)}: got ${got}, want ${want}`,
      );
    if (form === 'array' || form === 'object' || typeof value !== 'object') return;
    for (const [key, inner] of Object.entries(value as object)) {
      const innerForm = form === 'schema' ? formOf(key, inner) : form === 'strings' ? 'string' : 'schema';
      if (innerForm !== undefined) check(inner, innerForm, `${at}/${key}`);
    }
    if (form === 'schema') checkDependencies(value as Readonly<Record<string, unknown>>, at);
  };
  const checkDependencies = (schema: Readonly<Record<string, unknown>>, at: string): void => {
    for (const keyword of ['dependencies', 'dependentRequired'])
      for (const [key, inner] of Object.entries(schema[keyword] ?? {}))
        check(
          inner,
          keyword === 'dependencies' && !Array.isArray(inner) ? 'schema' : 'strings',
          `${at}/${keyword}/${key}`,
        );
  };
  check(root, 'schema', '');
}
