package io.tidemark.tools.compensation;

/** The body of a request that has no fields: an empty JSON object. */
record NoFields() {}
