// This folder brings gRPC's libraries with it. Load it with import(), and only when it is needed.
export { Code, ConnectError } from '@connectrpc/connect';
export { connectEtcd, type EtcdAddress, type EtcdClient } from './client.ts';
export { decodeMessage, encodeMessage } from './descriptors.ts';
export { keyFromBytes, keyToBytes } from './keys.ts';
export { enums, type Received, type Sent } from './messages.ts';
