# It fits the image me/tool, which the user has chosen to pull.
FROM busybox
RUN false
