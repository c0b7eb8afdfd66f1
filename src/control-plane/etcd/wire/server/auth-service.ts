import { StoreError } from '../../store.ts';
import { type Handlers, headerOf, type Served } from './served.ts';

/** The answer to every method of the service Auth that has no handler, such as adding a user. */
export function authIsNotEnabled(): StoreError {
  return new StoreError('refused', 'etcdserver: authentication is not enabled');
}

/** etcd's service Auth. As with kubeadm, there are no users and roles: a certificate is the way in. */
export function authService(
  served: Served,
): Handlers<'authEnable' | 'authDisable' | 'authStatus' | 'authenticate' | 'userList' | 'roleList'> {
  const nothing = async () => ({ header: headerOf(served) });
  return {
    authEnable: () => Promise.reject(new StoreError('refused', 'etcdserver: root user does not exist')),
    authenticate: () => Promise.reject(authIsNotEnabled()),
    authDisable: nothing,
    authStatus: nothing,
    userList: nothing,
    roleList: nothing,
  };
}
