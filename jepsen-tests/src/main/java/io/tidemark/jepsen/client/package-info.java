/** An HTTP client for nodes that classifies failures as definite or indeterminate. */
@NullMarked
package io.tidemark.jepsen.client;

import org.jspecify.annotations.NullMarked;
