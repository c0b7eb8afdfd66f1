// The configuration of httpd's image. Dockerfiles change it with sed, so its lines are spelled as in the original.
import { words } from '../../linux/lib/index.ts';
import type { Layer } from '../image.ts';

const loadedModules = words(`mpm_event authn_file authn_core authz_host authz_groupfile authz_user authz_core
  access_compat auth_basic reqtimeout filter mime log_config env headers setenvif version unixd status autoindex dir alias`);

const otherModules = words(`mpm_prefork mpm_worker authn_dbm authn_anon authn_dbd authn_socache authz_dbm authz_owner
  authz_dbd authnz_ldap authnz_fcgi auth_form auth_digest allowmethods isapi file_cache cache cache_disk cache_socache
  socache_shmcb socache_dbm socache_memcache socache_redis watchdog macro dbd bucketeer dumpio echo example_hooks
  case_filter case_filter_in example_ipc buffer data ratelimit ext_filter request include reflector substitute sed
  charset_lite deflate xml2enc proxy_html brotli ldap log_debug log_forensic logio lua mime_magic cern_meta expires ident
  usertrack unique_id remoteip proxy proxy_connect proxy_ftp proxy_http proxy_fcgi proxy_scgi proxy_uwsgi proxy_fdpass
  proxy_wstunnel proxy_ajp proxy_balancer proxy_express proxy_hcheck session session_cookie session_crypto session_dbd
  slotmem_shm slotmem_plain ssl optional_hook_export optional_hook_import optional_fn_import optional_fn_export dialup
  http2 proxy_http2 md lbmethod_byrequests lbmethod_bytraffic lbmethod_bybusyness lbmethod_heartbeat heartbeat
  heartmonitor dav asis info suexec cgid cgi dav_fs dav_lock vhost_alias negotiation imagemap actions speling userdir
  rewrite`);

/** The modules that the image has, such as `rewrite`. */
export const httpdModules: readonly string[] = [...loadedModules, ...otherModules];

const loadLine = (name: string): string => `LoadModule ${name}_module modules/mod_${name}.so\n`;
const folder = '/usr/local/apache2';

/** The files of conf/extra that only tune Apache, or that users replace. */
const emptyExtras = words('httpd-autoindex httpd-default httpd-mpm httpd-vhosts proxy-html');

const mainConfig = `ServerRoot "${folder}"
Listen 80

${loadedModules.map(loadLine).join('')}${otherModules.map((name) => `#${loadLine(name)}`).join('')}
<IfModule unixd_module>
User www-data
Group www-data
</IfModule>

ServerAdmin you@example.com
#ServerName www.example.com:80

<Directory />
    AllowOverride none
    Require all denied
</Directory>

DocumentRoot "${folder}/htdocs"
<Directory "${folder}/htdocs">
    Options Indexes FollowSymLinks
    AllowOverride None
    Require all granted
</Directory>

<IfModule dir_module>
    DirectoryIndex index.html
</IfModule>

<Files ".ht*">
    Require all denied
</Files>

ErrorLog /proc/self/fd/2
LogLevel warn

#ErrorDocument 404 /missing.html

${[...emptyExtras, 'httpd-ssl'].map((name) => `#Include conf/extra/${name}.conf\n`).join('')}`;

const tlsConfig = `Listen 443
<VirtualHost _default_:443>
DocumentRoot "${folder}/htdocs"
ServerName www.example.com:443
SSLEngine on
SSLCertificateFile "${folder}/conf/server.crt"
SSLCertificateKeyFile "${folder}/conf/server.key"
</VirtualHost>
`;

/** httpd.conf, and what it refers to. The lab knows the usual media types without a list. */
export const httpdConfigFiles: Layer = {
  [`${folder}/modules/`]: '',
  [`${folder}/conf/httpd.conf`]: mainConfig,
  [`${folder}/conf/mime.types`]: 'text/html html htm\n',
  [`${folder}/conf/extra/httpd-ssl.conf`]: tlsConfig,
  ...Object.fromEntries(emptyExtras.map((name) => [`${folder}/conf/extra/${name}.conf`, ''])),
};
