/** The global state's key for the command that a window in Restricted Mode has left to an empty window. */
export const handedOverKey = 'drydock.handedOver';
