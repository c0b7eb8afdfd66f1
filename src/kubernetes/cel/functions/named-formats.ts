import { parseRequestUri } from '../../../formats/index.ts';
import {
  dns1035LabelErrors,
  dns1123LabelErrors,
  dns1123SubdomainErrors,
  labelValueErrors,
  maskTrailingDash,
  qualifiedNameErrors,
} from '../../api/index.ts';
import { ownValue } from '../../../base/index.ts';
import { objectType } from '../types.ts';
import { parseDate, parseTimestamp } from '../values/time.ts';
import { CelOpaque, CelOptional, noSuchOverload, type Value, ValueList, type CelFunction } from '../values/value.ts';

const type = objectType('kubernetes.NamedFormat');
const uuid = /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i;
const base64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})$/;

/** A format for texts, such as `format.uuid()`. */
export class CelFormat extends CelOpaque {
  override readonly type = type;
  /** The length of the format's pattern in upstream. The cost depends on it. */
  readonly patternLength: number;
  readonly validate: (text: string) => readonly string[];

  constructor(patternLength: number, validate: (text: string) => readonly string[]) {
    super();
    this.patternLength = patternLength;
    this.validate = validate;
  }

  override equals(other: Value): Value {
    return other instanceof CelFormat ? this === other : noSuchOverload;
  }
}

function uriErrors(text: string): readonly string[] {
  const url = parseRequestUri(text);
  return 'problem' in url ? [url.problem] : [];
}

const formats: Readonly<Record<string, CelFormat>> = {
  dns1123Label: new CelFormat(30, dns1123LabelErrors),
  dns1123Subdomain: new CelFormat(60, dns1123SubdomainErrors),
  dns1035Label: new CelFormat(30, dns1035LabelErrors),
  qualifiedName: new CelFormat(60, qualifiedNameErrors),
  dns1123LabelPrefix: new CelFormat(30, (text) => dns1123LabelErrors(maskTrailingDash(text))),
  dns1123SubdomainPrefix: new CelFormat(60, (text) => dns1123SubdomainErrors(maskTrailingDash(text))),
  dns1035LabelPrefix: new CelFormat(30, (text) => dns1035LabelErrors(maskTrailingDash(text))),
  labelValue: new CelFormat(40, labelValueErrors),
  uri: new CelFormat(1103, uriErrors),
  uuid: new CelFormat(70, (text) => (uuid.test(text) ? [] : ['does not match the UUID format'])),
  byte: new CelFormat(84, (text) => (base64.test(text) ? [] : ['invalid base64'])),
  date: new CelFormat(71, (text) => (parseDate(text) === undefined ? ['invalid date'] : [])),
  datetime: new CelFormat(71, (text) => (parseTimestamp(text) === undefined ? ['invalid datetime'] : [])),
};

/** Functions of named text formats. Kubernetes: apiserver/pkg/cel/library/format.go. */
export const formatFunctions: Readonly<Record<string, CelFunction>> = {
  ...Object.fromEntries(Object.entries(formats).map(([name, format]) => [`format.${name}`, () => format])),
  'format.named': ([name]) => (typeof name === 'string' ? new CelOptional(ownValue(formats, name)) : undefined),
  validate: ([format, text]) => {
    if (!(format instanceof CelFormat) || typeof text !== 'string') return undefined;
    const errors = format.validate(text);
    return errors.length === 0 ? CelOptional.none : new CelOptional(new ValueList(errors));
  },
};
