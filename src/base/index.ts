export * from './add-to.ts';
export * from './all-once-settled.ts';
export * from './assert.ts';
export * from './base64.ts';
export * from './unknown-kind-hint.ts';
export * from './known-add-ons.ts';
export * from './handover.ts';
export * from './byte-stream.ts';
export * from './bytes.ts';
export * from './calendar.ts';
export * from './caught-error.ts';
export * from './closest.ts';
export * from './crc32c.ts';
export * from './deferred.ts';
export * from './dial-error.ts';
export { type Difference, type DifferenceNote, differenceReason } from './differences/difference.ts';
export * from './differences/databases.ts';
export * from './differences/docker.ts';
export * from './differences/httpd.ts';
export * from './differences/nginx.ts';
export * from './differences/objects.ts';
export * from './differences/packages.ts';
export * from './differences/pods.ts';
export * from './differences/programs.ts';
export * from './differences/runtimes.ts';
export * from './differences/workflows.ts';
export * from './display-width.ts';
export * from './disposable.ts';
export * from './emitter.ts';
export * from './etcd-door.ts';
export * from './source-obstacle.ts';
export * from './trial-endpoint-delay.ts';
export * from './trust-hold.ts';
export * from './open-ports.ts';
export * from './freeze.ts';
export * from './go-paths.ts';
export * from './go-messages.ts';
export * from './heap.ts';
export * from './http2.ts';
export * from './json-equal.ts';
export * from './json-error.ts';
export * from './metrics/build-info.ts';
export * from './metrics/families.ts';
export * from './metrics/histogram.ts';
export * from './metrics/registry.ts';
export * from './metrics/table.ts';
export * from './metrics/writer.ts';
export * from './own-value.ts';
export * from './key-exchange.ts';
export * from './korean-particles.ts';
export * from './lab-engine-name.ts';
export * from './language.ts';
export * from './masking/index.ts';
export * from './value-change.ts';
export * from './message.ts';
export * from './server-text.ts';
export { lazyLoad } from './lazy-load.ts';
export * from './line-diff.ts';
export * from './loose-json.ts';
export * from './map-concurrently.ts';
export * from './owners-check.ts';
export * from './rate-window.ts';
export { isWordAt } from './regexp/characters.ts';
export { type Regex, compileRegex, patternProblem } from './regexp/regex.ts';
export * from './regexp/replace.ts';
export { RegexError } from './regexp/syntax-tree.ts';
export * from './semver.ts';
export * from './sharing.ts';
export * from './sorted-map.ts';
export * from './ssl-reason.ts';
export * from './tar/entries.ts';
export * from './tar/header.ts';
export { TarError } from './tar/scanner.ts';
export * from './text.ts';
export { commandGapIn, commandGapText } from './command-gap.ts';
export {
  desktopOnlyCode,
  desktopOnlyExitCode,
  desktopOnlyText,
  labFullCode,
  notStartedCode,
  notStartedText,
  programHeldCode,
  runtimeNotLoadedCode,
} from './desktop-only.ts';
export * from './mutex.ts';
export * from './unified-diff.ts';
export * from './variable-lines.ts';
export { otherLanguage, otherLanguageIn, otherLanguageText } from './other-languages.ts';
export { imageAlternative, isAbsentImage } from './absent-images.ts';
export {
  catalogPlaceholders,
  hasPlaceholderClientText,
  placeholderClientText,
  placeholderFor,
  placeholderNamed,
  placeholderPrefix,
  placeholderRefusalIn,
  placeholderRefusalText,
  placeholderWarning,
} from './placeholder-image.ts';
export { registryMirrors } from './registry-mirrors.ts';
export { systemUse } from './system-use.ts';
export { lenientAnnotation } from './lenient-annotation.ts';
export { strictInitIn } from './strict-init.ts';
export * from './version.ts';
export {
  withOnlyColours,
  withoutColours,
  withoutControls,
  withoutLinks,
  withoutMarkdownLinks,
} from './foreign-text.ts';
export * from './escaped-bytes.ts';
export * from './zone-offsets.ts';
export {
  bitStringBytes,
  type DerElement,
  DerError,
  derTag,
  encodeDer,
  expectTag,
  objectIdentifier,
  readElement,
  readElements,
} from './der.ts';
