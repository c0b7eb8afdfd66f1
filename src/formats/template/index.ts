export * from './bytes.ts';
export { TemplateError } from './error.ts';
export { characterName, unescapeText } from './format/quote.ts';
export { floatText } from './format/float-text.ts';
export { formatText } from './format/printf.ts';
export { printText } from './format/value-text.ts';
export { isTrue } from './functions/truth.ts';
export { type Piece, type TemplateOptions, Templates } from './templates.ts';
export * from './values.ts';
