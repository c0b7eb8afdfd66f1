import { nginxFiles } from '../../images/catalog/index.ts';
import type { AddOnImage, Layer } from '../../images/index.ts';
import { bashScript, serverImage, writableFolder } from './base.ts';

const home = '/opt/bitnami/nginx';

const mainConfig = `error_log ${home}/logs/error.log;
pid ${home}/tmp/nginx.pid;
include ${home}/conf/context.d/main/*.conf;

events {
    worker_connections 1024;
    include ${home}/conf/context.d/events/*.conf;
}

http {
    include mime.types;
    default_type application/octet-stream;
    access_log ${home}/logs/access.log;
    client_max_body_size 80M;
    absolute_redirect off;
    server_tokens off;

    include ${home}/conf/context.d/http/*.conf;
    include ${home}/conf/server_blocks/*.conf;

    server {
        listen 8080;
        include ${home}/conf/bitnami/*.conf;
    }
}
`;

const configIn = (folder: string): Layer => ({
  ...Object.fromEntries(['', 'bitnami/', 'server_blocks/'].map((below) => [`${folder}/${below}`, writableFolder])),
  [`${folder}/nginx.conf`]: { text: mainConfig, mode: 0o664 },
  [`${folder}/mime.types`]: String(nginxFiles['/etc/nginx/mime.types']),
});

// Charts mount an empty folder over conf, so the defaults have a second copy.
const run = `announce nginx
warn_of_others NGINX 'VERSION|HTTPS?_PORT_NUMBER'
conf=${home}/conf
for file in nginx.conf mime.types; do [ -e $conf/$file ] || cp $conf.default/$file $conf/$file; done
is_dir_empty $conf/stream_server_blocks || warn "stream_server_blocks has no effect in the lab."

listen="listen \${NGINX_HTTP_PORT_NUMBER:-8080};"
for pair in /certs/tls /certs/server; do
  [ -f $pair.crt ] && [ -n "$NGINX_HTTPS_PORT_NUMBER" ] || continue
  listen="$listen listen $NGINX_HTTPS_PORT_NUMBER ssl; ssl_certificate $pair.crt; ssl_certificate_key $pair.key;"
  break
done
if [ "$listen" != 'listen 8080;' ] && [ "$(cat $conf/nginx.conf)" = "$(cat $conf.default/nginx.conf)" ]; then
  sed -i "s|listen 8080;|$listen|" $conf/nginx.conf
fi

for file in /docker-entrypoint-initdb.d/*.sh; do [ ! -f "$file" ] || bash "$file"; done
exec nginx -g 'daemon off;' "$@"`;

/** nginx on port 8080, with its pages in /app. */
export const bitnamiNginx: AddOnImage = serverImage({
  name: 'nginx',
  newest: '1.29.1',
  run,
  config: (NGINX_VERSION) => ({
    environment: { NGINX_VERSION },
    workingFolder: '/app',
    exposedPorts: ['8080/tcp', '8443/tcp'],
  }),
  files: {
    ...configIn(`${home}/conf`),
    ...configIn(`${home}/conf.default`),
    '/app/': writableFolder,
    '/app/index.html': String(nginxFiles['/usr/share/nginx/html/index.html']),
    [`${home}/html`]: { link: '/app' },
    [`${home}/logs/`]: writableFolder,
    [`${home}/logs/access.log`]: { link: '/dev/stdout' },
    [`${home}/logs/error.log`]: { link: '/dev/stderr' },
    [`${home}/tmp/`]: writableFolder,
    // The original is compiled with these paths.
    [`${home}/sbin/nginx`]: bashScript(`exec /usr/sbin/nginx -p ${home} -c ${home}/conf/nginx.conf "$@"`),
    '/usr/sbin/nginx': { program: 'nginx' },
    '/run/nginx.pid': { link: `${home}/tmp/nginx.pid` },
    '/var/cache/nginx': { link: `${home}/tmp` },
    '/var/log/nginx': { link: `${home}/logs` },
  },
});
