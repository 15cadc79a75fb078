package io.tidemark.node.recovery.archive;

import io.tidemark.node.service.request.ProblemException;

/** What a node's services need from the archive's writer, wherever it runs. Thread-safe. */
public interface ArchiveControl {
  /** Stands in for a voter's fault until its first test has a result. Sent between nodes. */
  String UNTESTED = "it has not tested the store yet";

  /** Returns whether a {@link #localFault} is the result of failed tests. */
  static boolean isFault(String reported) {
    return !reported.isEmpty() && !reported.equals(UNTESTED);
  }

  /**
   * Returns why this node could not write the archive if it led, or {@link #UNTESTED}. Empty if it
   * could, if it doesn't vote, or if the archive is off. Reads only volatile fields.
   */
  String localFault();

  /** Returns what this node knows, which is little unless it leads. Never blocks. */
  ArchiveStatus localStatus();

  /**
   * Asks the leader for its status. Works while the store is down.
   *
   * @throws ProblemException if no leader responds
   */
  ArchiveStatus status();

  /**
   * Checks that archiving can be enabled: all voters share one location, only one of several
   * concurrent puts wins there, and it is empty or ends with this cluster's history.
   *
   * @return the id of the archive to continue, or a new one if the location is empty
   * @throws ProblemException if a check fails
   */
  String prepare();

  /** Asks the leader whether the cluster and its archive belong together. Works in every mode. */
  HistoryStatus history();
}
