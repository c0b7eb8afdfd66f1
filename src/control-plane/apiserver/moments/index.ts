export { Journal } from './journal.ts';
export { Moments } from './moments.ts';
