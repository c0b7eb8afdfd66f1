export { etcdPart } from './part.ts';
