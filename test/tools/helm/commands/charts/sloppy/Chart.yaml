apiVersion: v1
name: sloppy
version: 1.0
type: application
owner: me
