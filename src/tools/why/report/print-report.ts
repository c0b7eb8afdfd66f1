import { MessageError, message, shortText } from '../../../base/index.ts';
import type { Machine } from '../../shared/index.ts';
import type { Say } from '../findings.ts';
import { listHiddenValues, toMarkdown } from './markdown.ts';
import type { Report } from './part.ts';

const previewLengthMax = 60;

/**
 * Prints a report as Markdown, with the values whose numbers are in `reveal`. The editor asks for JSON, so that its user
 * reveals values in the same report that they have read.
 */
export async function printReport(
  machine: Machine,
  report: Report,
  reveal: readonly string[],
  say: Say,
): Promise<void> {
  if (machine.environment['DRYDOCK_REPORT_FORMAT'] === 'json')
    return await machine.output.write(JSON.stringify(report));

  const hidden = reveal.length === 0 ? [] : listHiddenValues(report, say);
  const values = reveal.map((word) => {
    const value = hidden.find(({ number }) => String(number) === word.trim());
    if (value !== undefined) return value;
    throw new MessageError(
      message('the report has no value "{0}". {1} takes the number of a mask, such as 3', word, '--reveal'),
    );
  });
  await machine.output.write(toMarkdown(report, say, new Set(values.map(({ number }) => number))));

  // The lab may have changed since the report from which the user has taken the numbers.
  for (const { number, text, place } of values) {
    const preview = shortText(text.replaceAll('\n', ' '), previewLengthMax);
    await machine.errors.write(`${say(message('Revealed value {0} ({1}): {2}', number, place, preview))}\n`);
  }
}
