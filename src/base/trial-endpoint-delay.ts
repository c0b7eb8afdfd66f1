/** In a trial's lab, a pod that has stopped serving gets connections for up to this time, as in a real cluster. */
export const trialEndpointDelayMs = 2000;
