/** `<screen>Scroll up.</screen>` marks a direction that the lesson shows, and the book leaves out. */

/** Code spans are matched only to be left alone. A tag without its partner is ordinary text. */
const codeOrDirection = /`[^`]*`|<screen>((?:(?!<\/?screen>).)+)<\/screen>( ?)/g;
/** A line of which only the marker is left, such as `- task:`. */
const emptyItem = /^ *(?:-|\d+\.)(?: (?:task|hint|solution|result|today|compare):)?$/;

/** A line of prose as the lesson shows it. */
export const withDirections = (line: string): string =>
  line.replace(codeOrDirection, (whole, direction: string | undefined, space: string) =>
    direction === undefined ? whole : direction + space,
  );

/** A line of prose as the book shows it. */
export function withoutDirections(line: string): string {
  const rest = line.replace(codeOrDirection, (whole, direction: string | undefined, space: string, at: number) => {
    if (direction === undefined) return whole;
    return at === 0 || line[at - 1] === ' ' ? '' : space;
  });
  if (rest === line) return line;
  return emptyItem.test(rest.trimEnd()) ? '' : rest.trimEnd();
}
