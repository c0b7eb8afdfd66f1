import { toByteReader } from '../../platform/real/index.ts';
import { serveContainerTool } from './serve-tool.ts';

// The input ends if the lab was killed. After a crash, Node.js reports the rejection on standard error.
void serveContainerTool(toByteReader(process.stdin), (frame) => process.stdout.write(frame)).then(() =>
  process.exit(1),
);
