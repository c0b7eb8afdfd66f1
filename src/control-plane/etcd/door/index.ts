export { Door, type DoorOptions } from './door.ts';
