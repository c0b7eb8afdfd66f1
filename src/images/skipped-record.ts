/** The empty file that says that a skipped command, such as `localedef`, has been called in this image or container. */
export const skippedRecordOf = (command: string): string => `/var/lib/drydock/skipped/${command}`;
