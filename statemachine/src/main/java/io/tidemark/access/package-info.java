/**
 * Value types for access control: permissions, roles, grants and API keys. Nothing here reads a
 * clock, a random source or the environment.
 */
@NullMarked
package io.tidemark.access;

import org.jspecify.annotations.NullMarked;
