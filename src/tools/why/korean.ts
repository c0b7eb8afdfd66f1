import bundle from '../../../media/l10n/bundle.l10n.ko.json' with { type: 'json' };

/** The editor's Korean texts, by their English ones. This module is a file of its own in dist. */
export const korean: Readonly<Record<string, string>> = bundle;
