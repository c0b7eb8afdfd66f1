// A lesson's checks mark what they send, so that the lab does not record it as the learner's traffic.

/** The boolean parameter of an exec request that a check makes. */
export const checkParameter: string = 'lessonCheck';

/** The User-Agent of a check's requests to ports of the computer. */
export const checkUserAgent: string = 'drydock-check';
