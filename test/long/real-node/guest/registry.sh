# A mock registry for one request. Its only image, "large", arrives too slowly to ever finish.
read -r method path _
while read -r header && [ ${#header} -gt 1 ]; do :; done
respond() { printf '%s\r\n' "$@" 'Connection: close' ''; }

case $path in
*/large/*)
  respond 'HTTP/1.1 200 OK' 'Content-Type: application/vnd.oci.image.manifest.v1+json' \
    'Content-Length: 100000' "Docker-Content-Digest: sha256:$(printf %064d 0)"
  while [ "$method" = GET ] && printf ' '; do sleep 10; done
  ;;
*) respond 'HTTP/1.1 404 Not Found' 'Content-Length: 0' ;;
esac
