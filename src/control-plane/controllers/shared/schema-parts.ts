// The parts of which the lab's own short CustomResourceDefinitions are made.

export const text = { type: 'string', maxLength: 4096 };
export const anything = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
export const oneOf = (...words: string[]) => ({ type: 'string', enum: words });
export const integer = (minimum: number, maximum: number) => ({ type: 'integer', minimum, maximum });
export const list = (items: object, maxItems = 16) => ({ type: 'array', items, maxItems });
export const object = (properties: object, ...required: string[]) => ({ type: 'object', properties, required });
export const column = (name: string, jsonPath: string) => ({ name, type: 'string', jsonPath });
