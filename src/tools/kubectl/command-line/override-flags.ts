import { LargeNumberError, parseExactJson } from '../../../formats/index.ts';
import {
  applyJsonPatch,
  applyMergePatch,
  applyStrategicMergePatch,
  type ObjectSchema,
} from '../../../kubernetes/api/index.ts';
import { type FlagValues, readBy, text } from '../../shared/index.ts';
import { patchSchemaOf } from '../resources/patch-schema.ts';
import type { NewFields } from '../resources/send-typed.ts';

/** Flags with which the user changes the object that a command makes. Kubernetes: cmdutil.OverrideOptions. */
export const overrideFlags = {
  overrides: text('Changes to the object that is made, as JSON'),
  'override-type': text('The type of --overrides: merge, strategic or json', { default: 'merge' }),
  ...readBy({ override }),
};

/** Applies the flags' changes to the object. Throws if the text of --overrides is invalid. */
function override(
  { overrides, 'override-type': type }: FlagValues<typeof overrideFlags>,
  object: NewFields,
): NewFields {
  if (overrides === '') return object;
  const patch = () => {
    try {
      return parseExactJson(overrides);
    } catch (error) {
      throw error instanceof LargeNumberError ? error : new Error('Invalid JSON Patch');
    }
  };
  if (type === 'merge') return applyMergePatch(object, patch());
  if (type === 'json') return applyJsonPatch(object, patch());
  if (type === 'strategic')
    return applyStrategicMergePatch(object, patch(), patchSchemaOf(object.apiVersion, object.kind) as ObjectSchema);
  throw new Error(`invalid override type: ${type}`);
}
