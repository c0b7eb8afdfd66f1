resources: [../component]
