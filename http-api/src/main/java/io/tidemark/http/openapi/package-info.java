/** Describes the HTTP API as an OpenAPI document and as an HTML reference page. */
@NullMarked
package io.tidemark.http.openapi;

import org.jspecify.annotations.NullMarked;
