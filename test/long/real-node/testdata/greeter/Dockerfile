FROM scratch
COPY server /server
CMD ["/server"]
