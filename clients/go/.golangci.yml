version: "2"
linters:
  default: standard # Includes govet and staticcheck.
  exclusions:
    presets:
      - std-error-handling
