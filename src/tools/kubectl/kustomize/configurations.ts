import { decodeGo, readYaml } from '../../../formats/index.ts';
import type { FieldConfig } from './default-fields.ts';
import { fieldConfigType } from './kustomization-type.ts';
import type { Root } from './root.ts';

/** Reads a file under `configurations`, which names more fields for the transformers. Throws with Go's texts. */
export async function readFieldConfig(root: Root, path: string): Promise<Partial<FieldConfig>> {
  const value = readYaml(await root.readText(path));
  return decodeGo(value, fieldConfigType, { unknownFields: 'refuse', ignoresCase: true }) as Partial<FieldConfig>;
}

/** The fields of both, each once. */
export function mergeFieldConfigs(config: FieldConfig, more: Partial<FieldConfig>): FieldConfig {
  const merged = Object.entries(config).map(([key, specs]) => {
    const all: readonly object[] = [...specs, ...(more[key as keyof FieldConfig] ?? [])];
    return [key, [...new Set(all)]];
  });
  return Object.fromEntries(merged) as FieldConfig;
}
