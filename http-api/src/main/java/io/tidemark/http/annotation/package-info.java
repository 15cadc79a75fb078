/** The annotations with which a route declares its permission and its errors. */
@NullMarked
package io.tidemark.http.annotation;

import org.jspecify.annotations.NullMarked;
