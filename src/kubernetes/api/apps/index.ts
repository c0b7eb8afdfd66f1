export * from './controller-revision.ts';
export * from './daemon-placement.ts';
export * from './daemon-set.ts';
export * from './deployment.ts';
export * from './replica-set-family.ts';
export * from './replica-set.ts';
export * from './stateful-set-ordinals.ts';
export * from './stateful-set.ts';
