export * from './check-marks.ts';
export * from './corefile.ts';
export * from './damaged-text.ts';
export * from './dns-name.ts';
export * from './docker-api-values.ts';
export * from './dockerfile.ts';
export * from './dockerfile-stages.ts';
export * from './dockerignore.ts';
export * from './duration.ts';
export * from './go-flags.ts';
export * from './go-json.ts';
export * from './go-struct.ts';
export * from './go-url.ts';
export * from './build-tag.ts';
export * from './image-reference.ts';
export * from './ipv4.ts';
export { type OwnImage, ownImageIn, withOwnImage } from './own-images.ts';
export * from './lab-addresses.ts';
export {
  bigintOfDigits,
  isLargeNumber,
  keepDigits,
  LargeNumberError,
  largeNumberError,
  type OnLargeNumber,
  parseExactJson,
  parseExactNumber,
  refuseLargeNumbers,
  stringifyExactJson,
} from './large-numbers.ts';
export * from './trust-record.ts';
export * from './manifest-documents.ts';
export * from './manifest-snippets.ts';
export type * from './origin.ts';
export * from './pasted-characters.ts';
export { commandText, quoteCommand, syntaxOf } from './quote-command.ts';
export * from './tab-writer.ts';
export * from './text-file.ts';
export { escapeDamagedYaml } from './yaml/escape-damage.ts';
export { byYamlOrder } from './yaml/key-order.ts';
export { type LocatedYaml, locateYaml, positionFinder, type TextPosition, type YamlField } from './yaml/locate.ts';
export { yamlDepthMax } from './yaml/depth-limit.ts';
export type { ReadOptions } from './yaml/parser.ts';
export * from './yaml/read-yaml.ts';
export { goTimeOf } from './yaml/reads-as-text.ts';
export { resolvePlain, type YamlScalar, type YamlVersion } from './yaml/scalars.ts';
export { Scanner as YamlScanner, type Token as YamlToken } from './yaml/scanner.ts';
export { isYamlMap, setKey, type YamlMap, type YamlValue } from './yaml/values.ts';
export { writeFloat, writeNumber } from './yaml/write-scalar.ts';
export * from './yaml/write-yaml.ts';
export { type Mark, YamlError } from './yaml/yaml-error.ts';
export * from './administration.ts';
export * from './tool-file-names.ts';
export * from './tool-name.ts';
export * from './typed-line.ts';
export { parseScpOperand, parseSshCommand, type SshCommand } from './ssh-command.ts';
export type * from './error-response.ts';
