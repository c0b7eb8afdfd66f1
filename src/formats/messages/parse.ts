import { type JsonObject, ownValue } from '../../base/index.ts';

/** The error for a message of a wrong form. The receiver logs it and ignores the message. */
export class ProtocolError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'ProtocolError';
  }
}

/** The longest text that a webview may send in one field, in UTF-16 units. A longer one is a bug or an attack. */
export const messageTextLengthMax = 64 * 1024;

/** Reads one field. Throws ProtocolError. */
type ParseField = (fields: JsonObject, name: string) => unknown;

/** The messages that one side may send, by their type. Each names its fields, and how they are read. */
type MessageTable = Readonly<Record<string, Readonly<Record<string, ParseField>>>>;

/** The names of the fields that a message may leave out. */
type OptionalIn<Parsers extends MessageTable[string]> = {
  [Name in keyof Parsers]: undefined extends ReturnType<Parsers[Name]> ? Name : never;
}[keyof Parsers];

/** One of the messages of a table. */
export type MessageOf<Table extends MessageTable> = {
  [Type in keyof Table]: { readonly type: Type } & {
    readonly [Name in Exclude<keyof Table[Type], OptionalIn<Table[Type]>>]: ReturnType<Table[Type][Name]>;
  } & { readonly [Name in OptionalIn<Table[Type]>]?: ReturnType<Table[Type][Name]> };
}[keyof Table];

/** Checks a message, field by field. Leaves out fields that the table does not name. Throws ProtocolError. */
export function parseMessage<Table extends MessageTable>(table: Table, message: unknown): MessageOf<Table> {
  const fields = parseFields(message);
  const type = parseText(fields, 'type');
  const parsers = ownValue(table, type);
  if (parsers === undefined) throw new ProtocolError(`unknown message ${JSON.stringify(type)}`);
  const entries = Object.entries(parsers).map(([name, parse]) => [name, parse(fields, name)]);
  return { type, ...Object.fromEntries(entries) };
}

/** The fields of a message. Throws ProtocolError if the message is not an object. */
export function parseFields(message: unknown): JsonObject {
  if (typeof message !== 'object' || message === null || Array.isArray(message))
    throw new ProtocolError('a message must be an object');
  return message as JsonObject;
}

/** A string of at most messageTextLengthMax. */
export function parseText(fields: JsonObject, name: string): string {
  const value = fields[name];
  if (typeof value !== 'string') throw new ProtocolError(`${name} must be a string`);
  if (value.length > messageTextLengthMax)
    throw new ProtocolError(`${name} must have at most ${messageTextLengthMax} characters`);
  return value;
}

/** Like parseText, but returns undefined if the field is missing. */
export function parseOptionalText(fields: JsonObject, name: string): string | undefined {
  return fields[name] === undefined ? undefined : parseText(fields, name);
}

/** A whole number of 0 or more. */
export function parseCount(fields: JsonObject, name: string): number {
  const value = fields[name];
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0)
    throw new ProtocolError(`${name} must be a whole number of 0 or more`);
  return value;
}

/** Everything but `true` is false. */
export const parseFlag = (fields: JsonObject, name: string): boolean => fields[name] === true;

/** Reads a field that has one of these values. */
export function oneOf<const T extends string>(...known: readonly T[]): (fields: JsonObject, name: string) => T {
  return (fields, name) => {
    const found = known.find((value) => value === fields[name]);
    if (found === undefined) throw new ProtocolError(`unknown ${name} ${JSON.stringify(fields[name])}`);
    return found;
  };
}
