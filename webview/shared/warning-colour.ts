/** Amber. The warning colours and the yellow of VS Code's default light theme are olive. */
export const warningColour = 'var(--vscode-symbolIcon-classForeground)';
