/** No descriptor of a tab is a terminal. */
export const isatty = (_descriptor: number): boolean => false;
