configMapGenerator: [{name: web, files: [/etc/hostname]}]
