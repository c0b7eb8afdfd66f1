export { Room } from './room.ts';
export { createServer, type ServerTls } from './server.ts';
