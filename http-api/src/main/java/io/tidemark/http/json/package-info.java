/** Strict parsing of JSON request bodies, and serialization of responses. */
@NullMarked
package io.tidemark.http.json;

import org.jspecify.annotations.NullMarked;
