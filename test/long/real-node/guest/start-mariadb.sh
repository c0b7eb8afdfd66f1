# The command of the image mariadb. It takes the variables of the official image, and the data that Debian's package has made.
set -e
[ -d /var/lib/mysql/mysql ] || cp -r /first-data/. /var/lib/mysql
cat >/tmp/init.sql <<EOF
CREATE DATABASE IF NOT EXISTS $MARIADB_DATABASE;
GRANT ALL ON $MARIADB_DATABASE.* TO '$MARIADB_USER'@'%' IDENTIFIED BY '$MARIADB_PASSWORD';
EOF
exec /usr/sbin/mariadbd --no-defaults --user=root --datadir=/var/lib/mysql --socket=/tmp/socket --pid-file=/tmp/pid \
  --skip-name-resolve --init-file=/tmp/init.sql
