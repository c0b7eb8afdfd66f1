import path from 'node:path';
import type { JsonObject } from '../../../base/index.ts';
import {
  oneOf,
  parseCount,
  parseFields,
  parseFlag,
  parseMessage,
  parseOptionalText,
  parseText,
  ProtocolError,
  type ShellEvent,
  type WindowAction,
} from '../../../formats/messages/index.ts';

const events = {
  output: { text: parseLongText },
  // A prompt must never be dropped, or the terminal would seem busy.
  prompt: { folder: ({ folder }: JsonObject) => (typeof folder === 'string' ? folder : undefined) },
  started: { command: parseLongText },
  ended: { command: parseLongText, exitCode: parseCount },
  printed: { rows: parseCount },
  requested: {
    url: parseLongText,
    host: parseOptionalText,
    isPlainGet: parseFlag,
    sender: parseOptionalText,
    namespace: parseOptionalText,
    exitCode: parseCount,
  },
  edit: {
    file: parseAbsolutePath,
    id: (fields: JsonObject) => (fields['id'] === undefined ? undefined : parseCount(fields, 'id')),
  },
  perform: { id: parseCount, action: parseAction },
  console: { args: parseWords, folder: parseAbsolutePath },
};

/** Checks a message from the process of a lab terminal. Throws ProtocolError. */
export function parseShellEvent(message: unknown): ShellEvent {
  const event = parseMessage(events, message);
  if (event.type !== 'edit') return event;
  const { id, ...rest } = event;
  return id === undefined ? rest : { ...rest, id };
}

/** Output and pasted commands may be longer than what parseText accepts. */
function parseLongText(fields: JsonObject, name: string): string {
  const value = fields[name];
  if (typeof value !== 'string') throw new ProtocolError(`${name} must be a string`);
  return value;
}

function parseAbsolutePath(fields: JsonObject, name: string): string {
  const value = parseText(fields, name);
  if (!path.isAbsolute(value)) throw new ProtocolError(`${name} must be an absolute path`);
  return value;
}

function parseAction(fields: JsonObject, field: string): WindowAction {
  const action = parseFields(fields[field]);
  const name = oneOf('start', 'stop', 'reset', 'graph', 'browser', 'save')(action, 'name');
  if (name === 'save') return { name, file: parseAbsolutePath(action, 'file') };
  if (name !== 'browser') return { name };
  return { name, scheme: oneOf('http', 'https')(action, 'scheme'), port: parseCount(action, 'port') };
}

function parseWords(fields: JsonObject, name: string): readonly string[] {
  const value = fields[name];
  if (!Array.isArray(value) || value.length === 0 || value.some((word) => typeof word !== 'string'))
    throw new ProtocolError(`${name} must be a list of one or more strings`);
  return value;
}
