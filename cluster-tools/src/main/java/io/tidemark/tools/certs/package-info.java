/**
 * Commands that create and renew TLS certificates. They work on a directory and need no cluster.
 */
@NullMarked
package io.tidemark.tools.certs;

import org.jspecify.annotations.NullMarked;
