resources: [../../base]
configMapGenerator: [{name: settings, literals: [mode=prod]}]
