export { gatherRecords, stateAt } from './records.ts';
export type { Phase, Stop, Story } from './story.ts';
export { tellStory } from './tell-story.ts';
export * from './tell-packet.ts';
export { type Effect, gatherEffects } from './gather-effects.ts';
export { type Burst, RequestLog, startMsOf } from './request-log.ts';
export type { KindOf } from './request-steps.ts';
export { tellReplay } from './tell-replay.ts';
