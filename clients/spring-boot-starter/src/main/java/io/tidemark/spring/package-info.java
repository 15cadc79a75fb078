/** Spring Boot auto-configuration for the Tidemark client. */
@NullMarked
package io.tidemark.spring;

import org.jspecify.annotations.NullMarked;
