export * from './pasted-characters.ts';
export * from './text-file.ts';
export { type ReadOptions, yamlDepthMax } from './yaml/parser.ts';
export * from './yaml/read-yaml.ts';
export { float32Text, resolvePlain, type YamlScalar, type YamlVersion } from './yaml/scalars.ts';
export { isYamlMap, setKey, type YamlMap, type YamlValue } from './yaml/values.ts';
export * from './yaml/write-yaml.ts';
export { type Mark, YamlError } from './yaml/yaml-error.ts';
export { writeFloat, writeNumber } from './yaml/write-scalar.ts';
