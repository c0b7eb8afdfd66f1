// Docker's command line imports from here. The folder's main index loads programs with import(), and the bundler then
// keeps all that those programs import, about 500 KB.
export { parseImageReference } from '../../../formats/image-reference.ts';
