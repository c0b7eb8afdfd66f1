import { durationProblem, parseDuration, parseWithHint, readYaml } from '../../../../formats/index.ts';
import { isJsonObject, type JsonObject } from '../../../../kubernetes/api/index.ts';
import type { FileSystem } from '../../../../linux/kernel/index.ts';
import { words } from '../../../../linux/lib/index.ts';
import { readAsGo } from './read-text.ts';
import { configFields } from './setting-names.ts';
import { wrapping } from './start-error.ts';

/** The type of each field that the kubelet knows. */
export const fieldTypes: ReadonlyMap<string, string> = new Map(
  Object.entries(configFields).flatMap(([type, names]) => words(names).map((name) => [name, type])),
);

const jsonTypes: Readonly<Record<string, string>> = {
  int32: 'number',
  int64: 'number',
  float64: 'number',
  '[]string': 'array',
  slice: 'array',
  map: 'object',
};

/** Reads a KubeletConfiguration, and checks the types of its top-level fields. Throws StartError. */
export function loadConfigFile(files: FileSystem, path: string): JsonObject {
  const prefix = `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error `;
  return wrapping(prefix, path, () => {
    const text = wrapping(`failed to read kubelet config file "${path}", error: `, path, () => readAsGo(files, path));
    if (text === '') throw new Error(`kubelet config file "${path}" was empty`);
    return wrapping('failed to decode: ', path, () => parseWithHint(decode, text));
  });
}

function decode(text: string): JsonObject {
  const config = readYaml(text) ?? {};
  if (!isJsonObject(config))
    throw new Error(
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonTypeOf(config)} into Go value of type struct`,
    );
  const { kind, apiVersion } = config;
  if (!kind || !apiVersion) throw new Error(`Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${text}'`);
  if (kind !== 'KubeletConfiguration' || apiVersion !== 'kubelet.config.k8s.io/v1beta1')
    throw new Error(
      `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/kubelet/apis/config/scheme/scheme.go:33"`,
    );
  for (const [name, type] of fieldTypes) checkField(name, type, config[name]);
  return config;
}

function checkField(name: string, type: string, value: unknown): void {
  if (value === undefined || value === null) return;
  const goType = type === 'duration' ? 'string' : type;
  const mismatch = (found: string) =>
    new Error(`json: cannot unmarshal ${found} into Go struct field KubeletConfiguration.${name} of type ${goType}`);
  if (jsonTypeOf(value) !== (jsonTypes[goType] ?? goType)) throw mismatch(jsonTypeOf(value));
  if (type === 'int32' && (Number(value) | 0) !== value) throw mismatch(`number ${value}`);
  if (type === 'duration' && Number.isNaN(parseDuration(`${value}`))) throw new Error(durationProblem(`${value}`));
  if (type === '[]string') for (const item of value as unknown[]) checkField(name, 'string', item);
}

const jsonTypeOf = (value: unknown): string =>
  Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
