import { isJsonObject, type JsonObject } from '../../kubernetes/api/index.ts';

/** Parses a JSON object that somebody else has sent. Returns undefined for everything else. */
export function parseObject(text: string): JsonObject | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isJsonObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}
