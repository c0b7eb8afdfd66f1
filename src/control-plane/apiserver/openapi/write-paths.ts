import { addTo, compareText } from '../../../base/index.ts';
import type { Operation } from './operation.ts';
import type { Parameter } from './parameters.ts';
import type { OpenApiObject } from './schemas.ts';

/** The operations by path. Parameters of all of a path's operations are written once. Kubernetes: kube-openapi. */
export function writePaths(operations: readonly Operation[], version: 2 | 3): OpenApiObject {
  const write = version === 2 ? writeV2 : writeV3;
  const byPath = new Map<string, Operation[]>();
  for (const operation of operations) addTo(byPath, operation.path, operation);
  const paths: OpenApiObject = {};
  for (const [path, all] of byPath) {
    const isShared = (parameter: Parameter) => all.every(({ parameters }) => parameters.includes(parameter));
    const item: OpenApiObject = {};
    for (const operation of all)
      item[operation.method] = write(
        operation,
        operation.parameters.filter((each) => !isShared(each)),
      );
    const shared = all[0]?.parameters.filter(isShared) ?? [];
    if (shared.length > 0) item['parameters'] = shared.map((parameter) => writeParameter(parameter, version));
    paths[path] = item;
  }
  return sorted(paths);
}

function writeParameter({ name, in: place, type, description }: Parameter, version: 2 | 3): OpenApiObject {
  const required = place === 'path' ? { required: true } : {};
  return version === 2
    ? { uniqueItems: true, type, description, name, in: place, ...required }
    : { name, in: place, description, ...required, schema: { type, uniqueItems: true } };
}

function extensions({ action, kind }: Operation): OpenApiObject {
  return {
    ...(action === undefined ? {} : { 'x-kubernetes-action': action }),
    ...(kind === undefined ? {} : { 'x-kubernetes-group-version-kind': kind }),
  };
}

/** Parameters are written in full, because kubectl does not follow references to them. */
function writeV3(operation: Operation, own: readonly Parameter[]): OpenApiObject {
  const { body, answer } = operation;
  const content = (types: readonly string[], schema: OpenApiObject): OpenApiObject =>
    Object.fromEntries([...types].sort().map((type) => [type, { schema }]));
  const answers = Object.fromEntries(
    answer.codes.map((code) => [
      code,
      { description: describeCode(code), content: content(answer.types, answer.schema) },
    ]),
  );
  return {
    tags: [operation.tag],
    description: operation.description,
    operationId: operation.operationId,
    ...(own.length === 0 ? {} : { parameters: own.map((parameter) => writeParameter(parameter, 3)) }),
    ...(body === undefined
      ? {}
      : { requestBody: { content: content(body.types, body.schema), ...(body.required ? { required: true } : {}) } }),
    responses: { ...answers, 401: { description: 'Unauthorized' } },
    ...extensions(operation),
  };
}

function writeV2(operation: Operation, own: readonly Parameter[]): OpenApiObject {
  const { body, answer } = operation;
  const answers = Object.fromEntries(
    answer.codes.map((code) => [code, { description: describeCode(code), schema: answer.schema }]),
  );
  const parameters = [
    ...(body === undefined
      ? []
      : [{ name: 'body', in: 'body', ...(body.required ? { required: true } : {}), schema: body.schema }]),
    ...own.map((parameter) => writeParameter(parameter, 2)),
  ];
  return {
    description: operation.description,
    // If the path is not a resource, the request has the same formats as the answer.
    consumes: body?.types ?? (operation.kind === undefined ? answer.types : ['*/*']),
    produces: answer.types,
    schemes: ['https'],
    tags: [operation.tag],
    operationId: operation.operationId,
    ...(parameters.length === 0 ? {} : { parameters }),
    responses: { ...answers, 401: { description: 'Unauthorized' } },
    ...extensions(operation),
  };
}

function describeCode(code: number): string {
  return code === 201 ? 'Created' : code === 202 ? 'Accepted' : 'OK';
}

/** The same record with its keys in order. */
export function sorted<T>(record: Readonly<Record<string, T>>): { [key: string]: T } {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => compareText(a, b)));
}
