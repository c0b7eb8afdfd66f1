# Makes the files of /site, starts httpd and asks it. The real Apache and curl have answered site.txt.
cd /site
mkdir -p html/app html/wrong html/spa html/empty html/staff outside
for folder in . app spa staff; do echo "index of $folder" > html/$folder/index.html; done
for file in html/a.txt html/a.secret html/read html/app/real.txt outside/a.txt; do echo 0123456789 > $file; done
touch -d '2020-01-01 00:00:00Z' html/a.txt
ln -s /site/html/a.txt html/spa/link
echo 'Require all granted' > html/wrong/.htaccess
cat > html/app/.htaccess <<'END'
RewriteEngine On
RewriteRule ^index\.html$ - [L]
RewriteCond %{REQUEST_FILENAME} !-f
RewriteCond %{REQUEST_FILENAME} !-d
RewriteRule . index.html [L]
END
for user in ann bob; do echo "$user:{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ="; done > users
echo 'text/html html' > types
httpd -f /site/site.conf -DFOREGROUND > /dev/null 2>&1 &
url=http://127.0.0.1:18090
for i in $(seq 99); do curl -s $url > /dev/null && break; sleep 0.05; done

# Shows the status, the body unless it is one of Apache's pages, and the headers that don't vary.
ask() {
  path=$1; shift
  echo "--- $path $*"
  curl -s -D head --path-as-is "$@" "$url$path" | sed '/^<!DOCTYPE/,$d' | grep .
  tr -d '\r' < head | grep '^HTTP\|^Location\|^X-\|^WWW\|^Content-Range' | sort
}

for path in '' none empty/ 'app?a=1' app/ app/deep/link app/real.txt wrong/ spa/deep/link spa/link a.secret \
  app/../a.secret outside/a.txt 'old/a?b=1' older doc/a.pdf staff/ read near legacy; do
  ask "/$path"
done
for login in ann:secret ann:wrong bob:secret; do ask /staff/ -u $login; done
ask /read -d text
ask /a.txt -X DELETE
ask /a.txt -H 'Range: bytes=2-4'
ask /a.txt -H "If-None-Match: $(curl -sI $url/a.txt | tr -d '\r' | sed -n 's/^ETag: //p')"
ask '/a?b=1' -H 'Host: www.shop.test'
for path in none hidden short api/a.txt api/app api/echo api/local dead; do ask /$path -H 'Host: shop.test:9999'; done
kill $!
