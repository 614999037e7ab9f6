key: /registry/services/specs/default/web
api-two: refused
version: "3"
