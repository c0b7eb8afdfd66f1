export { duplicateFields, strictErrorsInOrder } from './duplicate-fields.ts';
export { encodedJson, encodedSize, rememberEncodedJson } from './json.ts';
export { decodeProtobuf, openProtobuf } from './decode-protobuf.ts';
export { encodeProtobuf, encodeProtobufEvent, protobufSchemaOf } from './encode-protobuf-body.ts';
