export { account } from './accounts.ts';
export { alpineLayer, busyboxLayer, commandsIn, debianLayer, script } from './base-layers.ts';
export { firstScripts, missingPostgresTools, postgresPrograms } from './databases.ts';
export { monitoringFamilies } from './monitoring.ts';
export { nginxFiles } from './nginx.ts';
