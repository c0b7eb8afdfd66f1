/** True after the welcome page was shown on this machine. Used as a key of the global state and as a context. */
export const welcomedKey = 'drydock.welcomed';
