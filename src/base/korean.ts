import bundle from '../../media/l10n/bundle.l10n.ko.json' with { type: 'json' };

/** The Korean bundle. The build replaces a dynamic import of this file with dist/korean.js, which all programs share. */
export const korean: Readonly<Record<string, string>> = bundle;
