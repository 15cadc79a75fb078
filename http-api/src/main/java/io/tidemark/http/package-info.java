/** The HTTP API of a node, which maps requests to service calls and their results to responses. */
@NullMarked
package io.tidemark.http;

import org.jspecify.annotations.NullMarked;
