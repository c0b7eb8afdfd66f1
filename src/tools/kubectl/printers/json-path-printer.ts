import { messageOf } from '../../../base/index.ts';
import { compileJsonPath, type JsonPath } from '../../../formats/template/index.ts';
import { goText } from './go-text.ts';
import type { ObjectPrinter } from './object-printer.ts';

/** -o jsonpath and jsonpath-as-json. Throws if the template has an error. Kubernetes: cli-runtime, JSONPathPrinter. */
export function jsonPathPrinter(template: string, allowMissingKeys: boolean, asJson: boolean): ObjectPrinter {
  let path: JsonPath;
  try {
    path = compileJsonPath(template, { allowMissingKeys, asJson });
  } catch (error) {
    throw new Error(`error parsing jsonpath ${template}, ${messageOf(error)}`);
  }
  const print = (object: unknown): string => {
    try {
      return path.execute(object);
    } catch (error) {
      const about =
        `Error executing template: ${messageOf(error)}. Printing more information for debugging the template:\n` +
        `\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goText(object, '%#v')}\n\n`;
      throw new Error(`error executing jsonpath ${goText(template, '%q')}: ${about}\n`);
    }
  };
  return (...objects) => objects.map(print).join('');
}
