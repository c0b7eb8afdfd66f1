components: [../component]
