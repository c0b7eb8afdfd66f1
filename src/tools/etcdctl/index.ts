export { runEtcdctl, runEtcdutl } from './run-etcdctl.ts';
