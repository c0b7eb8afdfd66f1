export * from './custom-metrics.ts';
export * from './resource-metrics.ts';
