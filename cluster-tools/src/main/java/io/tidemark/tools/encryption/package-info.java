/** Commands for encryption at rest. */
@NullMarked
package io.tidemark.tools.encryption;

import org.jspecify.annotations.NullMarked;
