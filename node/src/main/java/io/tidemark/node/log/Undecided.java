package io.tidemark.node.log;

import io.tidemark.node.service.request.Problem;

/** Says why a proposal was not decided. Nodes exchange only a text about that. */
public final class Undecided {

  private static final String OVERLOAD = "the log is overloaded: ";

  private Undecided() {}

  /** Returns the detail for a proposal that had to wait behind too many others. */
  public static String overload(String cause) {
    return OVERLOAD + cause;
  }

  /** Returns whether a request failed because one of its proposals had such a detail. */
  public static boolean isOverload(Problem problem) {
    return problem.detail().startsWith(OVERLOAD);
  }

  /** Returns the problem code for the detail of any undecided proposal. */
  public static Problem.Code codeOf(String detail) {
    if (detail.startsWith(OVERLOAD)) {
      return Problem.Code.OVERLOADED;
    }
    return ArchiveOutage.isMarked(detail)
        ? Problem.Code.ARCHIVE_UNAVAILABLE
        : Problem.Code.NO_QUORUM;
  }
}
