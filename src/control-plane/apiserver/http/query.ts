import { newInvalidError, notSupported } from '../../../kubernetes/api/index.ts';
import { newBadRequest } from '../errors.ts';
import type { RequestQuery } from '../../../kubernetes/client/index.ts';

/** Query parameters in their original order. A name may appear several times (command=…). */
export type QueryParameters = ReadonlyMap<string, readonly string[]>;

const none: QueryParameters = new Map();

/** Parses the text after the question mark. Throws 400 if the percent-encoding is invalid. */
export function parseQuery(text: string): QueryParameters {
  if (text === '') return none;
  const parameters = new Map<string, string[]>();
  for (const part of text.split('&')) {
    if (part === '') continue;
    const equals = part.indexOf('=');
    const name = decode(equals < 0 ? part : part.slice(0, equals));
    const value = equals < 0 ? '' : decode(part.slice(equals + 1));
    const values = parameters.get(name);
    if (values === undefined) parameters.set(name, [value]);
    else values.push(value);
  }
  return parameters;
}

function decode(text: string): string {
  const spaced = text.includes('+') ? text.replaceAll('+', ' ') : text;
  if (!spaced.includes('%')) return spaced;
  try {
    return decodeURIComponent(spaced);
  } catch {
    const escape = /%(?![0-9a-fA-F]{2}).{0,2}/.exec(spaced)?.[0] ?? spaced.slice(0, 3);
    throw newBadRequest(`invalid URL escape ${JSON.stringify(escape)}`);
  }
}

/** The first value of a parameter. */
export function textParameter(parameters: QueryParameters, name: string): string | undefined {
  return parameters.get(name)?.[0];
}

/** A whole number. Throws 400 with the message of Go's strconv. */
export function integerParameter(parameters: QueryParameters, name: string): number | undefined {
  const text = textParameter(parameters, name);
  if (text === undefined || text === '') return undefined;
  if (!/^[+-]?[0-9]+$/.test(text))
    throw newBadRequest(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`);
  const value = Number(text);
  if (!Number.isSafeInteger(value))
    throw newBadRequest(`strconv.ParseInt: parsing ${JSON.stringify(text)}: value out of range`);
  return value;
}

/** True for everything except "0" and "false", even without a value. Kubernetes: Convert_Slice_string_To_bool. */
export function booleanParameter(parameters: QueryParameters, name: string): boolean | undefined {
  const text = textParameter(parameters, name);
  return text === undefined ? undefined : text !== '0' && text.toLowerCase() !== 'false';
}

/** The kind of options in the message of an error. */
export type OptionsKind =
  'GetOptions' | 'ListOptions' | 'CreateOptions' | 'UpdateOptions' | 'PatchOptions' | 'DeleteOptions';

const fieldValidation = ['Ignore', 'Strict', 'Warn'] as const;
const versionMatch = ['Exact', 'NotOlderThan'] as const;

/** The parameters of a request for a resource. Throws 400 if a value can't be parsed, 422 if it is not supported. */
export function requestQuery(parameters: QueryParameters, kind: OptionsKind): RequestQuery | undefined {
  if (parameters.size === 0) return undefined;
  const query: { -readonly [Key in keyof RequestQuery]: RequestQuery[Key] } = {};
  for (const name of parameters.keys()) {
    switch (name) {
      case 'labelSelector':
      case 'fieldSelector':
      case 'continue':
      case 'resourceVersion':
      case 'fieldManager': {
        const text = textParameter(parameters, name);
        if (text !== undefined && text !== '') query[name] = text;
        break;
      }
      case 'limit':
      case 'timeoutSeconds': {
        const value = integerParameter(parameters, name);
        if (value !== undefined) query[name] = value;
        break;
      }
      case 'allowWatchBookmarks':
      case 'sendInitialEvents':
      case 'force': {
        const value = booleanParameter(parameters, name);
        if (value !== undefined) query[name] = value;
        break;
      }
      case 'dryRun': {
        const value = dryRunParameter(parameters, kind);
        if (value !== undefined) query.dryRun = value;
        break;
      }
      case 'fieldValidation': {
        const value = choice(parameters, name, fieldValidation, kind, ['', ...fieldValidation]);
        if (value !== undefined) query.fieldValidation = value;
        break;
      }
      case 'resourceVersionMatch': {
        const value = choice(parameters, name, versionMatch, kind, [...versionMatch, '']);
        if (value !== undefined) query.resourceVersionMatch = value;
        break;
      }
    }
  }
  return query;
}

/** In an error, the value appears as a list, because dryRun is one. */
function dryRunParameter(parameters: QueryParameters, kind: OptionsKind): 'All' | undefined {
  const texts = (parameters.get('dryRun') ?? []).filter((text) => text !== '');
  if (texts.some((text) => text !== 'All'))
    throw newInvalidError('meta.k8s.io', kind, '', [notSupported('dryRun', texts, ['All'])]);
  return texts.length === 0 ? undefined : 'All';
}

/** One of the allowed values. Errors list them in upstream's order. If upstream lists the empty text, so does this. */
function choice<T extends string>(
  parameters: QueryParameters,
  name: string,
  choices: readonly T[],
  kind: OptionsKind,
  supported: readonly string[],
): T | undefined {
  const text = textParameter(parameters, name);
  if (text === undefined || text === '') return undefined;
  const found = choices.find((item) => item === text);
  if (found === undefined) throw newInvalidError('meta.k8s.io', kind, '', [notSupported(name, text, supported)]);
  return found;
}

/** The DeleteOptions in the query, for a DELETE without a body. */
export function deleteOptionsFromQuery(parameters: QueryParameters): Record<string, unknown> | undefined {
  if (parameters.size === 0) return undefined;
  const gracePeriodSeconds = integerParameter(parameters, 'gracePeriodSeconds');
  const orphanDependents = booleanParameter(parameters, 'orphanDependents');
  const propagationPolicy = textParameter(parameters, 'propagationPolicy');
  const dryRun = dryRunParameter(parameters, 'DeleteOptions');
  if ((gracePeriodSeconds ?? orphanDependents ?? propagationPolicy ?? dryRun) === undefined) return undefined;
  return {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    ...(gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds }),
    ...(orphanDependents === undefined ? {} : { orphanDependents }),
    ...(propagationPolicy === undefined ? {} : { propagationPolicy }),
    ...(dryRun === undefined ? {} : { dryRun: [dryRun] }),
  };
}
