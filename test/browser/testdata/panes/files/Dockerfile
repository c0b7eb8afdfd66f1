FROM alpine
CMD ["date"]
