/** Real processes of the packaged distribution, under load and under faults. */
@NullMarked
package io.tidemark.integration;

import org.jspecify.annotations.NullMarked;
