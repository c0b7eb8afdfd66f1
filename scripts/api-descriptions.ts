// Reads the API reference's descriptions from the comments in the type declarations of kubernetes-models.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './root.ts';

/** The folders of the packages that the descriptions come from. */
export const descriptionPackages: readonly string[] = [
  'node_modules/kubernetes-models',
  'node_modules/@kubernetes-models/apimachinery',
];

/** The descriptions of a type and of its fields. */
export interface Model {
  readonly description: string;
  readonly fields: ReadonlyMap<string, string>;
}

/** Finds a model by its name in OpenAPI, such as io.k8s.api.core.v1.Container. */
export type FindModel = (name: string) => Model | undefined;

/** Reads all models. */
export function readModels(): FindModel {
  const sources = new Map<string, string>();
  for (const folder of descriptionPackages) {
    for (const file of readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })) {
      if (!file.endsWith('.d.ts') || file.startsWith('_schemas')) continue;
      const source = readFileSync(path.join(root, folder, file), 'utf8');
      // Each type is also exported under its full name: IoK8sApiCoreV1Container.
      const name = / as (IoK8s\w+)/.exec(source)?.[1];
      if (name !== undefined) sources.set(name.toLowerCase(), source);
    }
  }
  return (name) => {
    const source = sources.get(name.replace(/[.-]/g, '').toLowerCase());
    return source === undefined ? undefined : parseModel(source);
  };
}

function parseModel(source: string): Model {
  const fields = source.matchAll(/^ {4}\/\*\*\n((?: {5}\*(?!\/).*\n)*) {5}\*\/\n {4}"([^"]+)"/gm);
  return {
    description: prose(/^\/\*\*\n((?: \*(?!\/).*\n)*)/m.exec(source)?.[1] ?? ''),
    fields: new Map([...fields].map(([, comment = '', name = '']) => [name, prose(comment)])),
  };
}

function prose(comment: string): string {
  return comment
    .replace(/^ *\* ?/gm, '')
    .replace(/^@deprecated.*/gm, '')
    .replace(/\\([*/])/g, '$1')
    .trim();
}
