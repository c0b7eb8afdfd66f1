/** The limit for all warnings together, and for each if they are longer. Kubernetes: endpoints/filters/warning.go. */
const warningsLengthMax = 4096;
const warningLengthMax = 256;

/** The values of an answer's Warning headers. */
export function warningHeaders(warnings: readonly string[]): string[] {
  return withinLimits(warnings).map(warningHeader);
}

/** Removes duplicate warnings. If the rest is too long, cuts each of them, and drops the last ones. */
function withinLimits(warnings: readonly string[]): readonly string[] {
  const once = [...new Set(warnings)];
  if (once.reduce((sum, text) => sum + text.length, 0) <= warningsLengthMax) return once;
  const kept: string[] = [];
  let length = 0;
  for (const text of once) {
    const cut = text.slice(0, warningLengthMax);
    if (length + cut.length > warningsLengthMax) break;
    kept.push(cut);
    length += cut.length;
  }
  return kept;
}

/** The value of a Warning header. Kubernetes: net.NewWarningHeader. */
export function warningHeader(text: string): string {
  // A header may contain only printable ASCII. Node.js refuses other characters.
  const quoted = JSON.stringify(text).replace(
    /[^\x20-\x7e]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `299 - ${quoted}`;
}
