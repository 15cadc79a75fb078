module tidemark.invalid/tidemark

go 1.24
