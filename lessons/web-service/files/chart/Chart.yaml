apiVersion: v2
name: shop
description: A front end, a back end and an entrance
version: 0.1.0
