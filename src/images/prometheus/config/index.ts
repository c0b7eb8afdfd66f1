export { readConfig } from './config.ts';
export { yamlLengthMax } from './parse-yaml.ts';
export { toLabelName } from '../discovery/object-labels.ts';
export { ruleFilesMax } from '../program/config-loader.ts';
