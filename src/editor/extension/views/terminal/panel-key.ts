/** The workspace has this key while its panel has a Drydock terminal. */
export const panelTerminalKey = 'drydock.panelTerminal';
