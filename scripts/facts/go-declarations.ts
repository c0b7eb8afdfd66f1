// Reads the types and constants of a Go file. It relies on gofmt's layout, so that nobody has to install Go.

/** A comment line such as `+listType=map`. Without `=`, the value is empty. */
export type Marker = readonly [name: string, value: string];

/** A field of a struct. An embedded one has no name. */
export interface GoField {
  readonly name: string | undefined;
  readonly type: string;
  readonly tags: ReadonlyMap<string, string>;
  readonly markers: readonly Marker[];
}

/** An exported type, other than an interface or a function. */
export interface GoType {
  readonly name: string;
  readonly markers: readonly Marker[];
  /** A struct's fields, or the underlying type, such as `[]string`. */
  readonly definition: readonly GoField[] | string;
}

/** A constant. Its type is empty if the declaration names none. */
export interface GoConstant {
  readonly name: string;
  readonly type: string;
  readonly expression: string;
}

/** What a Go file declares. */
export interface GoDeclarations {
  readonly types: readonly GoType[];
  readonly constants: readonly GoConstant[];
}

interface Line {
  readonly number: number;
  readonly code: string;
  /** From the comments since the previous line of code. */
  readonly markers: readonly Marker[];
}

const stringOrComment = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])+'|`[^`]*`|\/\/.*|\/\*[\s\S]*?\*\//g;
/** corev1 "k8s.io/api/core/v1" */
const versionedImport = /^(?:import |\t)(?:(\w+) )?"k8s\.io\/.*\/(\w+)\/(v\d+)"$/gm;
/** PodRunning PodPhase = "Running", or PathTypeExact = PathType("Exact") */
const constantLine = /^(?:const |\t)([A-Z]\w*) +(\w*) *= (?:(\w+)\((.*)\)|(.*))$/;
/** type PodPhase string */
const typeLine = /^type (\w+) (?:= )?(struct \{|struct\{\}|[\w.*[\]]+)$/;
const ignoredTypeLine = /^type ([a-z]|\w+ (interface|func)\b)/;
/** Ports []Port `json:"ports"` */
const fieldLine = /^\t(?:(\w+) +)?((?:[\w.*[\]]|\{\})+)(?: +`(.*)`)?$/;

/** Parses a file. Throws at a type or field that it does not understand. Imports get names like corev1 and metav1. */
export function parseGoDeclarations(source: string, file: string): GoDeclarations {
  const imports = new Map(
    [...source.matchAll(versionedImport)].map(([, alias, group, version]) => [alias ?? version, `${group}${version}`]),
  );
  const qualify = (code: string): string => code.replace(/".*"|\w+(?=\.)/g, (alias) => imports.get(alias) ?? alias);
  const matchLine = (pattern: RegExp, { code, number }: Line): RegExpExecArray => {
    const match = pattern.exec(code);
    if (match === null) throw new Error(`${file}:${number}: unsupported declaration: ${code.trim()}`);
    return match;
  };

  const types: GoType[] = [];
  const constants: GoConstant[] = [];
  let openStruct: GoField[] | undefined;
  for (const line of readLines(source)) {
    const { code, markers } = line;
    if (code === '}') openStruct = undefined;
    else if (openStruct !== undefined) {
      const [, name, type = '', tags = ''] = matchLine(fieldLine, line);
      openStruct.push({ name, type: qualify(type), tags: parseTags(tags), markers });
    } else if (code.startsWith('type ') && !ignoredTypeLine.test(code)) {
      const [, name = '', type = ''] = matchLine(typeLine, line);
      if (type === 'struct {') openStruct = [];
      types.push({ name, markers, definition: type === 'struct{}' ? [] : (openStruct ?? qualify(type)) });
    } else if (constantLine.test(code)) {
      const [, name = '', type, conversion = '', converted, plain = ''] = matchLine(constantLine, line);
      constants.push({ name, type: type || conversion, expression: qualify(converted ?? plain) });
    }
  }
  if (openStruct !== undefined) throw new Error(`${file}: the last struct has no end`);
  return { types, constants };
}

function* readLines(source: string): Iterable<Line> {
  const originals = source.split('\n');
  const withoutComments = source.replace(stringOrComment, (token) =>
    token.startsWith('/') ? token.replace(/.+/g, '') : token,
  );
  let markers: Marker[] = [];
  for (const [index, code] of withoutComments.split('\n').entries()) {
    const [, name, value = ''] = /^\/\/\s*\+(\w+)(?:=(.*))?$/.exec(originals[index]?.trim() ?? '') ?? [];
    if (name !== undefined) markers.push([name, value]);
    if (code.trim() === '') continue;
    yield { number: index + 1, code: code.trimEnd(), markers };
    markers = [];
  }
}

function parseTags(text: string): ReadonlyMap<string, string> {
  return new Map([...text.matchAll(/(\w+):"([^"]*)"/g)].map(([, key = '', value = '']) => [key, value]));
}
