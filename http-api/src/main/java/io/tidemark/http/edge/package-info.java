/**
 * What all HTTP requests share: request ids, authentication, threading, content negotiation,
 * preconditions and error responses.
 */
@NullMarked
package io.tidemark.http.edge;

import org.jspecify.annotations.NullMarked;
