/**
 * Returns the text for objects, Lists or watch events (`{type, object}`). Objects of the same call share the width of
 * their columns. If a template fails after it has written something, throws a PrintError with that text.
 */
export type ObjectPrinter = (...objects: readonly unknown[]) => string;
