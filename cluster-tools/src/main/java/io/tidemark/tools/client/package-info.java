/** The CLI's HTTP client: requests, failover, results and exit codes. */
@NullMarked
package io.tidemark.tools.client;

import org.jspecify.annotations.NullMarked;
