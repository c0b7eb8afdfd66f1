export { type LeadingName, leadingComponents } from './leader-elected-components.ts';
export type { ControlPlanes } from './control-planes.ts';
export { type EtcdHome, memoryHome } from './etcd-home.ts';
export { folderHome, pastFolder, storeFolder } from './folder-home.ts';
export { type ComponentName, componentNames, type HeldSettings, Holds } from './holds.ts';
export { onApiBack, waitingForApi, withoutOutageAdvice } from './outage.ts';
export { startControlPlanes } from './start.ts';
export type { PlaneLogs } from './plane.ts';
