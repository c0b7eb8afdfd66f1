export { gatherRecords } from './records.ts';
export type { Phase, Stop, Story } from './story.ts';
export { tellStory } from './tell-story.ts';
export * from './tell-packet.ts';
