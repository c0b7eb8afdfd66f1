import { ChartError, type Place } from './chart-error.ts';

/** Marks the text of `required` and `fail`, which is all that the user is shown. */
export const marked = (text: string): string => `HELM_ERR_START${text}HELM_ERR_END`;

/** The file of a template's name, if the chart has it. */
export type FileOf = (name: string) => string | undefined;

/** Helm's words for a template that can't be parsed. Helm: cleanupParseError. */
export function parseError(message: string, fileOf: FileOf): ChartError {
  const parts = message.split(': ');
  return new ChartError(`parse error at (${parts[1]}): ${parts.at(-1)}`, ...placesIn(message, fileOf));
}

/** Helm's words for a template that failed while it ran. Helm: reformatExecErrorMsg. */
export function executionError(message: string, fileOf: FileOf): ChartError {
  const places = placesIn(message, fileOf);
  const text = /HELM_ERR_START(.*)HELM_ERR_END/s.exec(message)?.[1];
  if (text !== undefined) return new ChartError(`execution error at (${message.split(': ')[1]}): ${text}`, ...places);
  // Helm breaks the message into lines only if no function but `include` has failed.
  const calls = message.split(/(?<=>: error calling include:) /);
  if (calls.some((call) => !call.startsWith('template: ')) || calls.at(-1)?.includes('>: error calling '))
    return new ChartError(message, ...places);
  const lines = calls.map((call) => call.replace(/^template: (.*?): (executing ".*?" at <.*?>:) /s, '$1\n  $2\n    '));
  return new ChartError(lines.join('\n'), ...places);
}

function placesIn(message: string, fileOf: FileOf): Place[] {
  const places = [...message.matchAll(/template: ([^:]+):(\d+)(?::(\d+))?: /g)].flatMap(([, name, line, column]) => {
    const file = fileOf(name as string);
    return file === undefined ? [] : [{ file, line: Number(line), ...(column && { column: Number(column) + 1 }) }];
  });
  return places.reverse();
}
