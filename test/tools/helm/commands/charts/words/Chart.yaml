apiVersion: v2
name: words
version: 0.1.0
type: library
