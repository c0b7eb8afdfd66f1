settings:
  colour: blue
  size: 2
