tall: {}
