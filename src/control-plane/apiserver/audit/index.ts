export { Auditor, AuditRecord, type AuditSink } from './auditor.ts';
export type { AuditSource } from './audit-event.ts';
export { parseAuditPolicy } from './parse-policy.ts';
export type { AuditPolicy } from './audit-policy.ts';
