/** The file in a running lab's folder that lists the computer's ports of its Services and containers. */
export const openPortsFile = 'open-ports';
