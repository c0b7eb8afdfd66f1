import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as vscode from 'vscode';
import {
  createServerTranslator,
  createTranslate,
  isServerKey,
  type ServerTranslator,
  withParticles,
} from '../../../base/index.ts';
import type { Strings } from '../../protocol/index.ts';

export type Language = 'en' | 'ko';

let language: Language = 'en';
let overridden = false;
let strings: Strings = {};
let serverTranslator = createServerTranslator({});

/** Sets the language of t(): VS Code's own, or the one in the settings. */
export function initialiseLanguage(extensionPath: string, setting: 'auto' | Language): void {
  const ofVsCode: Language = vscode.env.language.toLowerCase().startsWith('ko') ? 'ko' : 'en';
  language = setting === 'auto' ? ofVsCode : setting;
  overridden = language !== ofVsCode;
  const bundle = language === 'ko' ? readBundle(path.join(extensionPath, 'media', 'l10n', 'bundle.l10n.ko.json')) : {};
  serverTranslator = createServerTranslator(bundle);
  // Each panel gets a copy, and none needs the server texts.
  strings = Object.fromEntries(Object.entries(bundle).filter(([key]) => !isServerKey(key)));
}

/** Translates a message into the user's language. Replaces {0}, {1}, … by the values. */
export function t(message: string, ...values: readonly (string | number)[]): string {
  if (!overridden) return withParticles(vscode.l10n.t(message, ...values));
  return createTranslate(strings)(message, ...values);
}

/** Translates the lab's own hints in a text that the API server or the workflow runner has sent. */
export const translateServerTexts: ServerTranslator = (text, source) => serverTranslator(text, source);

/** The language and its texts, for panels and the language server. */
export function currentLanguage(): { readonly language: Language; readonly strings: Strings } {
  return { language, strings };
}

function readBundle(file: string): Strings {
  try {
    const bundle: unknown = JSON.parse(readFileSync(file, 'utf8'));
    return typeof bundle === 'object' && bundle !== null ? (bundle as Strings) : {};
  } catch {
    return {}; // without the bundle, the extension uses English
  }
}
