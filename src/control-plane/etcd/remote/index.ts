// This folder brings gRPC's libraries with it. Load it with import(), and only when it is needed.
export { openRemoteStore, type RemoteStore } from './remote-store.ts';
