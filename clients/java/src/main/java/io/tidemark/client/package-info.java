/**
 * The Java client for Tidemark. Start with {@link io.tidemark.client.TidemarkClient}.
 *
 * <p>It has no runtime dependencies other than the JDK.
 */
@NullMarked
package io.tidemark.client;

import org.jspecify.annotations.NullMarked;
