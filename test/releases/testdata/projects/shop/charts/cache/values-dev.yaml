size: large
colour: blue
