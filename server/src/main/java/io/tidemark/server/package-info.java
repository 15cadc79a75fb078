/** {@code tidemark server}: runs one node as a process, from startup to shutdown. */
@NullMarked
package io.tidemark.server;

import org.jspecify.annotations.NullMarked;
