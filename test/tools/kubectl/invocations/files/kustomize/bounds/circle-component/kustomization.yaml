components: [.]
