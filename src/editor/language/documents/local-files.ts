/** The scheme of the user's files in a browser tab, where VS Code keeps `file` for itself. */
export const tabScheme = 'lab';

/** True for the URI of one of the user's files, and false for a preview, a diff or an untitled text. */
export const isLocalFileUri = (uri: string): boolean => uri.startsWith('file:') || uri.startsWith(`${tabScheme}:`);
