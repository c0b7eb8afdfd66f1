// Hides secrets in text that leaves a lab. To hide a password everywhere once one place has named it, learn it first:
//
//   const values = [...decodedSecretValues.flatMap(secretValuesOf), ...rawTexts.flatMap(findSecrets)];
//   const mask = createMasker({ values, homeFolders, publicWords: [...imageNames, ...containerNames, ...userNames] });
//
// Create one masker for a report. Mask each whole text before you cut, indent or fence it.
export { base64FormsOf, decodePercents } from './encoded-forms.ts';
export { createMasker, createValueMasker, findSecrets } from './masker.ts';
export { maskCommand, maskInstruction } from './mask-command.ts';
export { maskPersonalNames } from './personal-names.ts';
export { isPublicName, isSecretName, isUsualVariable } from './secret-names.ts';
export { secretValuesOf } from './secret-values.ts';
export { type Span, secretMask } from './spans.ts';
export { type OutlineNode, readOutline } from './yaml-outline.ts';
