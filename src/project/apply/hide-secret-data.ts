import { secretMask } from '../../base/index.ts';
import { isJsonObject } from '../../kubernetes/api/index.ts';

/** Returns an object without the values of its Secrets: itself, or the items of a list. Any other object stays the same. */
export type SecretHider = <T>(object: T) => T;

/** Makes numbered masks. Equal values get equal ones, so that a diff still shows which have changed. */
export function createMaskNumbering(masks = new Map<string, string>()): (value: string) => string {
  return (value) => {
    const mask = masks.get(value) ?? `${secretMask}${masks.size + 1}`;
    masks.set(value, mask);
    return mask;
  };
}

/** Use one for both sides of a diff. */
export function createSecretHider(maskOf = createMaskNumbering()): SecretHider {
  const hideAll = (data: unknown): unknown =>
    isJsonObject(data)
      ? Object.fromEntries(Object.entries(data).map(([key, value]) => [key, hideOne(value)]))
      : data && hideOne(data);
  const hideOne = (value: unknown): string => maskOf(typeof value === 'object' ? JSON.stringify(value) : String(value));

  const hide = <T>(object: T): T => {
    if (!isJsonObject(object)) return object;
    const { kind, items, data, stringData } = object;
    if (kind === 'Secret')
      return {
        ...object,
        ...(data !== undefined && { data: hideAll(data) }),
        ...(stringData !== undefined && { stringData: hideAll(stringData) }),
      };
    const hidden = Array.isArray(items) ? items.map(hide) : [];
    return hidden.some((item, index) => item !== (items as unknown[])[index]) ? { ...object, items: hidden } : object;
  };
  return hide;
}
