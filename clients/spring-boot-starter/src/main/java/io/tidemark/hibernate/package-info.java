/** Generates IDs for Hibernate entities, with or without Spring. */
@NullMarked
package io.tidemark.hibernate;

import org.jspecify.annotations.NullMarked;
