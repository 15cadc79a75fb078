/** The key that the cluster encrypts its data with. The core only ever sees it wrapped. */
@NullMarked
package io.tidemark.core.encryption;

import org.jspecify.annotations.NullMarked;
