/** The entry of the language server's Worker. */
import { registerBundle } from '../../../platform/browser/bundles.ts';
import * as chartLanguage from '../../language/chart/main.ts';

declare const postMessage: (message: string) => void;

registerBundle('chart-language.js', chartLanguage);
await import('../../language/server.ts');
postMessage('loaded');
