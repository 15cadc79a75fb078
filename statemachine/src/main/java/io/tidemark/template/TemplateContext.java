package io.tidemark.template;

/** Port: supplies the parts of an ID other than its period and value. Thread-safe. */
public interface TemplateContext {

  /** Returns the issuing node's name, at most {@link Template#NODE_LENGTH_MAX} characters. */
  String node();

  /** Returns the cluster's epoch. */
  long epoch();

  /** Returns a random number from 0 to {@code bound}, exclusive. */
  int random(int bound);

  /** Applies the line's permutation of the numbers from 0 to {@link Template#valueMax}. */
  long permuted(long value);
}
