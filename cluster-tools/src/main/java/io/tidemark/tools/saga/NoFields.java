package io.tidemark.tools.saga;

/** The body of a request that has no fields: an empty JSON object. */
record NoFields() {}
