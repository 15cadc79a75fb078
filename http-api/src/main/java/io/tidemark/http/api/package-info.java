/**
 * The requests and responses of the HTTP API, in one subpackage per subject. The server, the CLI
 * and the OpenAPI document all use these records, and the Javadoc of a component is its description
 * in the document.
 */
@NullMarked
package io.tidemark.http.api;

import org.jspecify.annotations.NullMarked;
