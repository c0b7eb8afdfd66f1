/** For a trial, which offers edits without an editor. */
export { changeFields } from './change-fields.ts';
