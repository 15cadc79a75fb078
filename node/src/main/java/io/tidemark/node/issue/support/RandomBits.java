package io.tidemark.node.issue.support;

/** Port: random numbers. Thread-safe. */
@FunctionalInterface
public interface RandomBits {

  /** Returns 64 random bits. */
  long next();
}
