export { kubeStateMetrics } from './exporters/kube-state-metrics.ts';
export { nodeExporter } from './exporters/node-exporter.ts';
export type { Host } from './program/host.ts';
export { prometheus } from './program/prometheus.ts';
export { promtool } from './program/promtool.ts';
export type { MonitoringCommand } from './program/run-program.ts';
