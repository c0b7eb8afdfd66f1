# A tag with a mistake.
image: redis:7-alpnie
