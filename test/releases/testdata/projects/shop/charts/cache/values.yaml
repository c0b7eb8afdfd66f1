size: small
colour: grey
