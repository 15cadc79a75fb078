/** The HTTP controllers, one class per resource. */
@NullMarked
package io.tidemark.http.resource;

import org.jspecify.annotations.NullMarked;
