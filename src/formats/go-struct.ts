import { jsonKind } from '../base/index.ts';
import { float32Text } from './yaml/scalars.ts';
import { isYamlMap, setKey } from './yaml/values.ts';

/** A type of Go that JSON is decoded into. Its name appears in error messages. */
export type GoType =
  | 'any'
  | 'string'
  | 'bool'
  | 'int64'
  | { readonly name: string; readonly items: GoType }
  | { readonly name: string; readonly values: GoType }
  | GoStruct;

export interface GoStruct {
  readonly name: string;
  readonly fields: Readonly<Record<string, GoType>>;
}

/** In what the decoders of Go's programs differ. */
export interface GoDecoding {
  /** What becomes of a key that the struct does not have. */
  readonly unknownFields: 'keep' | 'drop' | 'refuse';
  /** As in encoding/json. Kubernetes' own decoder minds the case. */
  readonly ignoresCase?: boolean;
  /** A number or boolean may stand for a string, as in sigs.k8s.io/yaml's Unmarshal. */
  readonly convertsScalars?: boolean;
  /** Leaves out empty fields, as `omitempty` does. A list may then hold null, as a list of pointers does. */
  readonly omitsEmpty?: boolean;
}

export const goStrings: GoType = { name: '[]string', items: 'string' };
export const goStringMap: GoType = { name: 'map[string]string', values: 'string' };

/** A slice of structs. */
export const goSlice = (items: GoStruct): GoType => ({ name: `[]${items.name}`, items });

/**
 * Fits a value into a type, as Go's JSON decoder does. A field that is null is left out. A null in a list or map
 * becomes an empty value of its type. Throws an Error with Go's message if the form of the value is another one.
 */
export function decodeGo(value: unknown, type: GoType, decoding: GoDecoding): unknown {
  const decode = (given: unknown, wanted: GoType, owner: string, path: readonly string[]): unknown => {
    if (wanted === 'any') return given;
    if (given === null) return decoding.omitsEmpty && typeof wanted !== 'string' ? null : emptyValue(wanted);
    if (typeof wanted === 'string') {
      if (fits(given, wanted)) return given;
      if (wanted === 'string' && decoding.convertsScalars && typeof given !== 'object')
        return typeof given === 'number' ? float32Text(given) : String(given);
    } else if ('items' in wanted) {
      if (Array.isArray(given)) return given.map((item) => decode(item, wanted.items, owner, path));
    } else if (isYamlMap(given)) {
      const fitted: Record<string, unknown> = {};
      const inner = 'fields' in wanted ? (/^\w+\.(\w+)$/.exec(wanted.name)?.[1] ?? '') : owner;
      for (const [key, field] of Object.entries(given)) {
        const name = 'fields' in wanted ? findField(wanted, key, decoding) : undefined;
        if ('values' in wanted) setKey(fitted, key, decode(field, wanted.values, owner, path));
        else if (name === undefined && decoding.unknownFields === 'keep') setKey(fitted, key, field);
        else if (name !== undefined && field !== null) {
          const decoded = decode(field, wanted.fields[name] as GoType, inner, [...path, name]);
          if (!decoding.omitsEmpty || !isEmpty(decoded)) fitted[name] = decoded;
        }
      }
      return fitted;
    }
    const kind = typeof given === 'bigint' ? 'number' : jsonKind(given);
    const shown = kind === 'number' && wanted === 'int64' ? `number ${given}` : kind;
    const target = path.length === 0 ? 'value' : `struct field ${owner}.${path.join('.')}`;
    throw new Error(
      `json: cannot unmarshal ${shown} into Go ${target} of type ${typeof wanted === 'string' ? wanted : wanted.name}`,
    );
  };
  return decode(value, type, '', []);
}

function fits(value: unknown, type: 'string' | 'bool' | 'int64'): boolean {
  return type === 'int64' ? Number.isInteger(value) : typeof value === (type === 'bool' ? 'boolean' : 'string');
}

const isEmpty = (value: unknown): boolean => !value || (typeof value === 'object' && Object.keys(value).length === 0);

function emptyValue(type: Exclude<GoType, 'any'>): unknown {
  if (typeof type === 'string') return { string: '', bool: false, int64: 0 }[type];
  return 'items' in type ? [] : {};
}

function findField({ fields }: GoStruct, key: string, decoding: GoDecoding): string | undefined {
  if (Object.hasOwn(fields, key)) return key;
  const lower = key.toLowerCase();
  const name = decoding.ignoresCase ? Object.keys(fields).find((each) => each.toLowerCase() === lower) : undefined;
  if (name === undefined && decoding.unknownFields === 'refuse')
    throw new Error(`json: unknown field ${JSON.stringify(key)}`);
  return name;
}
