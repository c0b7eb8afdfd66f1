/** The workspace keeps the user's own layout under this key while a lesson has the window. */
export const ownLayoutKey = 'drydock.ownLayout';
