components: [../file]
