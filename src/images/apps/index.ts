export { pause } from './pause.ts';
export { listenHttp, log, readText, text } from './web-app.ts';
