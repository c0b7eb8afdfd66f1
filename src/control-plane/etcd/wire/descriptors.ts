import {
  create,
  createFileRegistry,
  type DescMessage,
  type DescMethod,
  fromBinary,
  fromJson,
  toBinary,
} from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import { type MessageName, type MethodName, messages, methods, type Received, type Sent } from './messages.ts';

const packageName = 'etcdserverpb';

const registry = createFileRegistry(
  fromJson(FileDescriptorProtoSchema, {
    name: 'etcd',
    package: packageName,
    syntax: 'proto3',
    messageType: Object.entries(messages).map(([name, fields]) => ({
      name,
      field: fields.split(' ').filter(Boolean).map(describeField),
    })),
    service: [...new Set(Object.values(methods).map(([service]) => service))].map(describeService),
  }),
  () => undefined,
);
const schemas = new Map(Object.keys(messages).map((name) => [name, registry.getMessage(`${packageName}.${name}`)]));

/** What protobuf's and gRPC's libraries need to know of a method. */
export function describeMethod(name: MethodName): DescMethod {
  return registry.getService(`${packageName}.${methods[name][0]}`)?.method[name] as DescMethod;
}

/** Turns a message into protobuf's bytes. */
export function encodeMessage<Name extends MessageName>(name: Name, message: Sent<Name>): Uint8Array {
  const schema = schemaOf(name);
  return toBinary(schema, create(schema, message as Record<string, unknown>));
}

/** Reads protobuf's bytes. Fields with bytes share the given memory. Throws if the bytes are not such a message. */
export function decodeMessage<Name extends MessageName>(name: Name, bytes: Uint8Array): Received<Name> {
  return fromBinary(schemaOf(name), bytes, { readUnknownFields: false }) as unknown as Received<Name>;
}

function schemaOf(name: MessageName): DescMessage {
  return schemas.get(name) as DescMessage;
}

function describeField(text: string) {
  const [, name = '', star, type = '', number] = /^(\w+):(\*?)(\w+)=(\d+)$/.exec(text) ?? [];
  return {
    name,
    jsonName: name,
    number: Number(number),
    label: star ? 'LABEL_REPEATED' : 'LABEL_OPTIONAL',
    ...(type in messages
      ? { type: 'TYPE_MESSAGE', typeName: `.${packageName}.${type}` }
      : { type: `TYPE_${type.toUpperCase()}` }),
  };
}

function describeService(service: string) {
  return {
    name: service,
    method: Object.entries(methods)
      .filter(([, method]) => method[0] === service)
      .map(([name, [, request, response, streaming]]) => ({
        name: name.charAt(0).toUpperCase() + name.slice(1),
        inputType: `.${packageName}.${request}`,
        outputType: `.${packageName}.${response}`,
        clientStreaming: streaming === 'both',
        serverStreaming: streaming !== undefined,
      })),
  };
}
