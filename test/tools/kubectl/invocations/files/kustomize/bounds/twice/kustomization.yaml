resources: [../../base, ../twice-base]
