package io.tidemark.replica.ratis;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * The point at which a leader admitted a joining node. The log before it may describe an earlier
 * member of the same name, whose votes and entries this node doesn't have (ADR 14).
 *
 * @param term a term by which the configuration was committed; 0 in an identity file that lacks it
 * @param index the log index of a committed configuration that doesn't contain the node
 */
public record Admission(long term, long index) {

  /** For a member whose own log is past its admission, or that founded the cluster. */
  public static final Admission NONE = new Admission(0, Long.MIN_VALUE);

  private static final String KEY = Admission.class.getName();

  /** Applies to the server that is built with these parameters. */
  public void addTo(Parameters parameters) {
    parameters.put(KEY, this, Admission.class);
  }

  static Admission of(@Nullable Parameters parameters) {
    Admission given = parameters == null ? null : parameters.get(KEY, Admission.class);
    return given == null ? NONE : given;
  }

  boolean isKnown() {
    return term > 0 || equals(NONE);
  }

  /** Compares terms first, because a deposed leader's longer log can lack the configuration. */
  boolean isReachedBy(TermIndex last) {
    return last.getTerm() > term || (last.getTerm() == term && last.getIndex() >= index);
  }

  boolean precedes(RaftConfiguration configuration) {
    return index < configuration.getLogEntryIndex();
  }
}
