namespace: prod
resources: [ns.yaml, ../overlay]
images: [{name: nginx, newName: reg.io:5000/nginx}]
