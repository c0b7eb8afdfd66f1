// npm runs this before it packs the package, also for `npm install git+…`.
import { buildAll } from './build.ts';

await buildAll();
