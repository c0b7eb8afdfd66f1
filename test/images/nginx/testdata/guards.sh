# Makes the files of /site, starts nginx and asks it. The real nginx and curl have answered guards.txt.
cd /site
mkdir -p html/folder
echo 0123456789 > html/a.txt
echo 'Hello world, hello World, hel' > html/page.html
echo plain > html/a.css
echo packed | gzip > html/a.css.gz
seq 1000 > html/big
touch -d '2020-01-01 00:00:00Z' html/*
echo 'ann:{PLAIN}secret' > users
nginx -c /site/guards.conf -g 'daemon off;' 2>&1 &
server=$!
url=http://127.0.0.1:18080
for i in $(seq 99); do curl -s $url/who > /dev/null && break; sleep 0.05; done

# Shows the status, the body unless it is one of nginx's pages, and the headers that don't vary.
ask() {
  path=$1; shift
  echo "--- $path $*"
  curl -s -D head "$@" "$url$path" | tr -d '\r' | grep -v '^<\|^$' | sed 's/^--[0-9]*/--/'
  tr -d '\r' < head | grep "^HTTP\|^Location\|^X-\|^WWW\|^Set-Cookie$more" | sed 's/=[0-9]\{20\}//' | sort
}

ask /admin
for token in good bad odd; do ask /admin -H "X-Token: $token" -d text; done
ask /login
ask /either
ask /either -u ann:secret
ask /either -H 'X-Forwarded-For: 10.0.0.1'
ask /either -H 'X-Forwarded-For: 2001:db8::1'
for path in read write returns; do ask /$path; ask /$path -X DELETE; done
ask /write -X DELETE -u ann:secret
for path in slow slow dry 'burst?key=a' 'burst?key=a' 'burst?key=a' 'burst?key=b' burst burst burst; do ask "/$path"; done
curl -s -D - -o /dev/null $url/delayed -o /dev/null $url/delayed | tr -d '\r' | grep X-Limit
curl -s -o /dev/null $url/one & sleep 0.5
ask /one
kill $!
ask /who -H 'X-Forwarded-For: 1.2.3.4, 10.1.2.3, 192.168.0.1' -H 'Host: a.shop.test'
ask /who -H 'X-Forwarded-For: nonsense' -H 'Host: ann.tenants.test'
ask /named/a-b
curl -s $url/closed; echo "curl: $?"
for path in moved portless folder 'api?a=1' cookie; do ask "/$path" -H 'Host: localhost:9999'; done
ask /method
ask /next
curl -sI $url/a.txt | tr -d '\r' | grep Server

more='\|^Content-[TRE]\|^Accept\|^ETag\|^Last-\|^Cache-'
ask /once/page.html -H 'Range: bytes=0-1'
ask /all/page.html
ask /styles/a.css
ask /styles/a.css --compressed -o /dev/null -H 'Via: proxy'
curl -s --compressed $url/styles/a.css
for range in 2-4 8- -3 0-99 0-1,4-5 0-9,0-9 11- 5-2 x; do ask /a.txt -H "Range: bytes=$range"; done
tag='"5e0be100-b"'
for header in "If-Range: $tag" 'If-Range: "old"'; do ask /a.txt -H 'Range: bytes=0-1' -H "$header"; done
later='Thu, 02 Jan 2020 00:00:00 GMT'
for header in "If-None-Match: \"a\", W/$tag" 'If-None-Match: "a"' 'If-Match: "a"' "If-Modified-Since: $later" \
  'If-Modified-Since: Wed, 01 Jan 2020 00:00:00 GMT' 'If-Unmodified-Since: Tue, 31 Dec 2019 00:00:00 GMT'; do
  ask /a.txt -H "$header"
done
ask /untagged/a.txt -H "If-Modified-Since: $later"
ask /untagged/a.txt -H 'Range: bytes=0-1'
for path in api cached cached; do ask /$path/a.txt -H 'Range: bytes=2-4'; done
ask /cached/a.txt -H "If-None-Match: $tag"

grep -o '\(limiting\|delaying\|auth request\|access forbidden\).*, client' errors.log | sed 's/excess: [0-9.]*/excess/'
kill $server
