import { describe, expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { applicationDefinition } from '../../../src/add-ons/argo-cd/controller/definition.ts';
import { allGuides } from '../../../src/editor/language/guides/all-guides.ts';
import { anyKind, guideKey } from '../../../src/editor/language/guides/guide.ts';
import { findGuide, withGuides } from '../../../src/editor/language/guides/with-guides.ts';
import {
  type FieldType,
  hover,
  kindsOfDefinition,
  parseManifestFile,
  type SchemaSource,
  withCustomKinds,
} from '../../../src/editor/language/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { manifest, open } from './check.ts';
import { findUsedFields, type UsedField } from './used-fields.ts';

const schema = withCustomKinds(withGuides(loadApiSchema(), 'en'), kindsOfDefinition(applicationDefinition));
const guides = new Map(allGuides);

/** Every field that a manifest can have, by the key of its guide. */
function fieldsByKey(): ReadonlyMap<string, UsedField> {
  const types = new Set(schema.kinds.map(({ type }) => type));
  const add = (type: FieldType): void => {
    if (type.kind === 'object') types.add(type.type);
    if (type.kind === 'array') add(type.items);
  };
  const fields = new Map<string, UsedField>();
  for (const type of types)
    for (const field of schema.type(type)?.fields.values() ?? []) {
      fields.set(guideKey(type, field.name), { type, field: field.name });
      add(field.type);
    }
  for (const field of ['apiVersion', 'kind', 'metadata'])
    fields.set(guideKey(anyKind, field), { type: 'io.k8s.api.apps.v1.Deployment', field });
  return fields;
}

/** What the editor marks in some fields of a type. Other fields may be missing. */
function problemsIn(type: string, yaml: string): readonly string[] {
  const fields = new Map(schema.type('io.k8s.api.core.v1.Pod')?.fields);
  fields.set('spec', { name: 'spec', type: { kind: 'object', type }, required: true });
  const { workspace } = open(manifest('Example', `spec:\n${yaml.replace(/^(?=.)/gm, '  ')}`), {
    kinds: [{ apiVersion: 'v1', kind: 'Example', type: 'Example' }],
    type: (name) => (name === 'Example' ? { name, fields } : schema.type(name)),
    description: schema.description,
  });
  return workspace.problems('a.yaml').flatMap(({ code, message }) => (code === 'missing-field' ? [] : [message]));
}

describe('the guides', () => {
  const fields = fieldsByKey();

  it('cover every field that the course, practice and the snippets use', async () => {
    const used = await findUsedFields(schema);
    const missing: string[] = [];
    for (const { type, field } of used)
      if ((await findGuide(schema, type, field)) === undefined) missing.push(guideKey(type, field));
    expect(missing).toEqual([]);
    expect(used.length).toBeGreaterThan(370);
  });

  it('are for fields that exist, one for each', () => {
    expect(allGuides.filter(([key, guide]) => !fields.has(key) || guides.get(key) !== guide)).toEqual([]);
  });

  it('show examples that fit the schema', async () => {
    expect(problemsIn('io.k8s.api.core.v1.ServicePort', 'port: web\nprotocol: HTTP\nhost: a\n')).toHaveLength(3);
    for (const [key, { type, field }] of fields) {
      if (!guides.has(key)) continue;
      const [, example = ''] = (await findGuide(schema, type, field))?.split(/```(?:yaml\n)?/) ?? [];
      expect(example.split(':')[0]).toBe(field);
      expect.soft(problemsIn(type, example), key).toEqual([]);
    }
  });

  it('have one or two sentences in each language', () => {
    const isShort = (text: string): boolean => text.split('. ').length <= 2 && text.length <= 250;
    expect(allGuides.filter(([, { en, ko }]) => !(isShort(en) && isShort(ko) && /[다요]\.$/.test(ko)))).toEqual([]);
  });
});

describe('a guide', () => {
  const inKorean: SchemaSource = withGuides({ ...schema, description: async () => 'Reference.' }, 'ko');
  const { workspace, offset, text } = open(manifest('Service', 'spec:\n  po|rts: []\n'), inKorean);
  const example = '```yaml\nports: # 예시\n  - port: 80\n    targetPort: 8080\n```';
  const guide = `${guides.get('core.ServiceSpec.ports')?.ko}\n\n${example}`;

  it('comes first in the hover, before the meaning of the value and the API reference', async () => {
    expect((await hover(parseManifestFile(text), offset, inKorean, inEnglish, 'Meaning.'))?.markdown).toBe(
      `**ports** \`[]ServicePort\`\n\n${guide}\n\nMeaning.\n\nReference.\n\n\`kubectl explain service.spec.ports\``,
    );
  });

  it('comes first in the documentation of a suggestion', async () => {
    expect(await workspace.document({ type: 'io.k8s.api.core.v1.ServiceSpec', field: 'ports' })).toBe(
      `${guide}\n\nReference.`,
    );
  });

  it('for the kind of a manifest is not shown for other fields called kind', async () => {
    expect(await findGuide(schema, 'io.k8s.api.core.v1.ObjectReference', 'kind')).toBeUndefined();
  });
});
