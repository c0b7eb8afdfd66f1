import { baseName, encodeBase64 } from '../../../base/index.ts';
import { textOf, GoObject, type GoValue, goFunction, goInt } from '../../../formats/template/index.ts';
import { byteList, textList, textTable } from '../functions/go-types.ts';
import type { Spend } from './work-limit.ts';
import { yamlText } from '../functions/json-and-yaml.ts';
import type { Chart, ChartFile, Values } from './chart.ts';
import type { Shape } from './decode.ts';
import { compileGlob } from './glob.ts';
import { metadataShape } from './metadata.ts';

export interface ReleaseInfo {
  readonly name: string;
  readonly namespace: string;
  /** Default: 1. */
  readonly revision?: number;
  /** Default: false, which means an install. */
  readonly isUpgrade?: boolean;
}

/** `.Release` */
export function releaseObject({ name, namespace, revision = 1, isUpgrade = false }: ReleaseInfo): Values {
  return {
    Name: name,
    Namespace: namespace,
    IsUpgrade: isUpgrade,
    IsInstall: !isUpgrade,
    Revision: goInt(revision),
    Service: 'Helm',
  };
}

/** `.Chart` */
export function chartObject({ metadata, folder }: Chart): Values {
  return { ...(withGoNames(metadata as unknown as Values, metadataShape) as Values), IsRoot: folder === '' };
}

const goNames: Readonly<Record<string, string>> = {
  apiVersion: 'APIVersion',
  url: 'URL',
  'import-values': 'ImportValues',
};

/** Gives a part of Chart.yaml all its fields, with their names in Go. */
function withGoNames(value: GoValue, shape: Shape): GoValue {
  if (typeof shape === 'string') return value ?? (shape === 'bool' ? false : '');
  if ('items' in shape) return ((value ?? []) as GoValue[]).map((item) => withGoNames(item, shape.items));
  if ('values' in shape) return textTable({ ...(value as Values) }, value === undefined);
  return Object.fromEntries(
    Object.entries(shape.fields).map(([name, field]) => [
      goNames[name] ?? name.replace(/^./, (letter) => letter.toUpperCase()),
      withGoNames((value as Values)[name], field),
    ]),
  );
}

/** `.Files`. spend is told how much work each method does. */
export function filesObject(files: readonly ChartFile[], spend: Spend): GoValue {
  const read = (data: Uint8Array = new Uint8Array()) => {
    spend(data.length / 2);
    return data;
  };
  spend(files.length * 10);
  const byName = new Map(files.map(({ name, data }) => [name, data]));
  const asYaml = (write: (data: Uint8Array) => string) =>
    goFunction([], () =>
      yamlText(Object.fromEntries(files.map(({ name, data }) => [baseName(name), write(read(data))]))),
    );
  const contents = {};
  // Few templates look at the bytes, so the lists are made when they do.
  for (const [name, data] of byName) {
    let list: GoValue;
    Object.defineProperty(contents, name, { enumerable: true, get: () => (list ??= byteList(read(data))) });
  }
  return new GoObject('engine.files', 'map', contents, {
    Get: goFunction(['string'], (name) => textOf(read(byName.get(name)))),
    GetBytes: goFunction(['string'], (name) => byteList(read(byName.get(name)))),
    Lines: goFunction(['string'], (name) => {
      const text = textOf(read(byName.get(name))).replace(/\n$/, '');
      return textList(byName.has(name) ? text.split('\n') : []);
    }),
    Glob: goFunction(['string'], (pattern) => {
      spend(files.length * (pattern.length + 20));
      const matches = compileGlob(pattern, 'files') ?? (() => true);
      const found = files.filter(({ name }) => matches(name));
      return filesObject(found, spend);
    }),
    AsConfig: asYaml(textOf),
    AsSecrets: asYaml(encodeBase64),
  });
}
