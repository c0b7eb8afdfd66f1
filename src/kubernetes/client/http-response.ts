import { isJsonObject, newStatusError, StatusError, type StatusReason } from '../api/index.ts';

/** The error of a failed HTTP response. `answer` is its parsed body, which need not be a Status. */
export function toStatusError(code: number, answer: unknown): StatusError {
  const fields = isJsonObject(answer) ? answer : undefined;
  if (fields?.['kind'] !== 'Status')
    return newStatusError(
      code,
      reasonsByCode[code] ?? 'InternalError',
      [answer, fields?.['error']].find((text): text is string => typeof text === 'string' && text !== '') ??
        `the server answered ${code}`,
    );
  return new StatusError({
    ...(fields as ConstructorParameters<typeof StatusError>[0]),
    code: typeof fields['code'] === 'number' ? fields['code'] : code,
  });
}

const reasonsByCode: Readonly<Record<number, StatusReason>> = {
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'NotFound',
  410: 'Expired',
  429: 'TooManyRequests',
  503: 'ServiceUnavailable',
};

/** Parses a body as JSON. Any other body stays a string. */
export function parseOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
