configMapGenerator: [{name: web, literals: [__proto__=1, constructor=2]}]
