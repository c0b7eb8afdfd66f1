import { lazyLoad } from '../../../base/index.ts';
import { builtInFieldNames, builtInIndex, builtInSchema } from './built-in-schemas.ts';
import { schemaOf } from './known-schemas.ts';

/** The descriptions of definitions and fields from the API reference. */
export interface Descriptions {
  /** Returns '' if the definition has no description. */
  ofDefinition(name: string): string;
  /** Returns '' if the field has no description. */
  ofField(definition: string, field: string): string;
}

/** Loads the descriptions (about 370 KB) when they are first needed, for OpenAPI, explain or hover. */
export const loadDescriptions: () => Promise<Descriptions> = /* @__PURE__ */ lazyLoad(async () =>
  readDescriptions((await import('../generated/descriptions.ts')).descriptionsText),
);

function readDescriptions(source: string): Descriptions {
  const end = source.indexOf('\n\n');
  const numbers = source.slice(0, end).split('\n');
  const texts = source.slice(end + 2).split('\n');
  const textOf = (number: string | undefined): string => {
    const text = number === undefined ? undefined : texts[Number.parseInt(number, 36)];
    return text === undefined ? '' : (JSON.parse(text) as string);
  };
  const fieldTexts = new Map<string, ReadonlyMap<string, string>>();
  const descriptions: Descriptions = {
    ofDefinition: (name) => textOf(numbers[builtInIndex(name)]?.split(' ', 1)[0]),
    ofField(definition, field) {
      let ofFields = fieldTexts.get(definition);
      if (ofFields === undefined) {
        const own = numbers[builtInIndex(definition)]?.split(' ') ?? [];
        ofFields = new Map(builtInFieldNames(definition).map((name, index) => [name, own[index + 1] ?? '']));
        fieldTexts.set(definition, ofFields);
      }
      const text = textOf(ofFields.get(field));
      if (text !== '') return text;
      const shared = sharedSource(definition, field);
      if (shared !== undefined && shared !== definition) return descriptions.ofField(shared, field);
      const embedded = builtInSchema(definition)?.embedded.find(({ schema }) => schema.fields.has(field));
      return embedded === undefined ? '' : descriptions.ofField(embedded.schema.name, field);
    },
  };
  return descriptions;
}

/** For a field that all kinds have, a definition with its description. Most kinds lack one for apiVersion and kind. */
function sharedSource(definition: string, field: string): string | undefined {
  if (schemaOf(definition)?.kind === undefined) return undefined;
  if (field === 'apiVersion' || field === 'kind') return 'io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions';
  return field === 'metadata' && builtInSchema(definition) === undefined ? 'io.k8s.api.core.v1.Pod' : undefined;
}
