/** An annotation of a pod, or a label of a Docker container. It is "true" or "false". */
const strictInitKey = 'lab.drydock.dev/strict-init';

/**
 * Reads whether PID 1 is to ignore the signals that it does not handle, as in Linux. Without the key, or with another
 * value, the result is empty and the lab's setting decides.
 */
export function strictInitIn(values: Readonly<Record<string, string>> | undefined): { readonly strictInit?: boolean } {
  const value = values?.[strictInitKey];
  return value === 'true' || value === 'false' ? { strictInit: value === 'true' } : {};
}
