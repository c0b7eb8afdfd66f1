import { compileJsonPath, type JsonPath } from '../../../formats/template/index.ts';

/** Returns the first value at a path, or undefined if there is none or the path does not fit the object. */
export type ValueAtPath = (object: unknown) => unknown;

/**
 * Parses the JSONPath of a printer column or a selectable field, such as `.spec.replicas`. Returns undefined if it is
 * invalid. Kubernetes: customresource/tableconvertor.
 */
export function compileValueAtPath(jsonPath: string): ValueAtPath | undefined {
  let path: JsonPath;
  try {
    path = compileJsonPath(`{${jsonPath}}`, { allowMissingKeys: true });
  } catch {
    return undefined;
  }
  return (object) => {
    try {
      return path.find(object)[0]?.[0];
    } catch {
      return undefined;
    }
  };
}
