import { isScalar, parseDocument, visit } from 'yaml';
import { lazyLoad } from '../../../base/index.ts';
import type { SchemaSource } from '../schema/schema.ts';
import { anyKind, type Guide, guideKey } from './guide.ts';

const loadGuides = lazyLoad<ReadonlyMap<string, Guide>>(
  async () => new Map((await import('./all-guides.ts')).allGuides),
);

/** Adds the guides in one language to a schema. They are loaded when the first one is needed. */
export function withGuides(schema: SchemaSource, language: 'en' | 'ko'): SchemaSource {
  const formatted = new Map<string, string>();
  return {
    ...schema,
    async guide(type, field) {
      const key = guideKey(type, field);
      const guide = (await loadGuides()).get(key);
      if (guide !== undefined && !formatted.has(key)) {
        const example = formatExample(field, guide.example, exampleLabels[language]);
        formatted.set(key, `${guide[language]}\n\n\`\`\`yaml\n${example}\`\`\``);
      }
      return formatted.get(key);
    },
  };
}

/** The guide of a field, as Markdown. Resolves with undefined if it has none. */
export async function findGuide(schema: SchemaSource, type: string, field: string): Promise<string | undefined> {
  const own = await schema.guide?.(type, field);
  return own ?? (schema.kinds.some((kind) => kind.type === type) ? schema.guide?.(anyKind, field) : undefined);
}

/** Without a label, an example looks like the value in the user's file. */
const exampleLabels = { en: 'example', ko: '예시' } as const;

function formatExample(field: string, value: string, label: string): string {
  // The failsafe schema keeps scalars as they are written, such as 0755.
  const document = parseDocument(`${field}: ${value}`, { schema: 'failsafe' });
  visit(document, {
    Collection(_, node) {
      node.flow = node.items.every(isScalar);
    },
  });
  return document.toString({ flowCollectionPadding: false }).replace('\n', ` # ${label}\n`);
}
