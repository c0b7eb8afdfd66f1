import { waitFor } from './command.ts';
import { buildSite } from './site/build-site.ts';

const folder = await waitFor('Building the site', buildSite(), console.log);
console.log(`The site is in ${folder}\nAny HTTPS host of static files can serve it. To try it: npm start -- --site`);
