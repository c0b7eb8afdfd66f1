export { Room } from './room.ts';
export { createServer } from './server.ts';
