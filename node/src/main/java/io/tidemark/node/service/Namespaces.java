package io.tidemark.node.service;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes namespaces and their ID rules. Every method can block until the request
 * deadline, so call it from a virtual thread.
 */
public interface Namespaces {

  /** The maximum page size. */
  int PAGE_MAX = 1_000;

  /** How many IDs a preview shows. */
  int PREVIEW_IDS = 10;

  /**
   * Creates or changes a namespace.
   *
   * @param neverIssued whether the caller asserts that the cluster from which this one was restored
   *     never issued IDs under this name, so that a sequence can begin at its start value
   */
  Result<Change> put(
      RequestContext context,
      NamespaceName name,
      NamespaceRule rule,
      Precondition precondition,
      boolean neverIssued);

  /** Creates or changes a namespace, with {@code neverIssued} false. */
  default Result<Change> put(
      RequestContext context, NamespaceName name, NamespaceRule rule, Precondition precondition) {
    return put(context, name, rule, precondition, false);
  }

  /** Deletes a namespace, leaving a tombstone. */
  Result<Change> delete(RequestContext context, NamespaceName name, Precondition precondition);

  /**
   * Returns example IDs without reserving any: the next values of a sequence, or samples of other
   * kinds.
   *
   * @param rule the rule to preview; empty for the namespace's own
   * @param neverIssued as in {@link #put}
   */
  Result<Preview> preview(
      RequestContext context,
      NamespaceName name,
      Optional<NamespaceRule> rule,
      boolean neverIssued);

  /**
   * Returns example IDs for a series and a document date. By default, both are ignored.
   *
   * @param series null for an example
   * @param date null for the current date
   */
  default Result<Preview> preview(
      RequestContext context,
      NamespaceName name,
      Optional<NamespaceRule> rule,
      boolean neverIssued,
      @Nullable String series,
      @Nullable DocumentDate date) {
    return preview(context, name, rule, neverIssued);
  }

  /** Returns example IDs, with {@code neverIssued} false. */
  default Result<Preview> preview(
      RequestContext context, NamespaceName name, Optional<NamespaceRule> rule) {
    return preview(context, name, rule, false);
  }

  /** Returns a namespace that is not deleted. */
  Result<Listed> get(RequestContext context, NamespaceName name, Consistency consistency);

  /**
   * Lists the namespaces that are not deleted, ordered by name.
   *
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Page#nextPageToken}
   * @param search text that the names must contain, ignoring case; empty for all
   */
  Result<Page> list(
      RequestContext context,
      int limit,
      Optional<String> pageToken,
      Consistency consistency,
      String search);

  /** Lists all namespaces. */
  default Result<Page> list(
      RequestContext context, int limit, Optional<String> pageToken, Consistency consistency) {
    return list(context, limit, pageToken, consistency, "");
  }

  /** How fresh a read must be. */
  enum Consistency {
    /** Reflects everything committed before the read; needs a quorum. */
    LINEARIZABLE,
    /** Reflects what this node has applied. */
    LOCAL
  }

  /**
   * A namespace and the status of its line.
   *
   * @param highWaterMark the first value never reserved; empty for kinds without a line
   * @param line the remaining capacity; empty for kinds without a line
   * @param held whether a restore has put the namespace on hold
   */
  record Listed(
      NamespaceRecord namespace,
      OptionalLong highWaterMark,
      Optional<LineStatus> line,
      boolean held) {

    /** Creates the entry of a namespace that is not held. */
    public Listed(
        NamespaceRecord namespace, OptionalLong highWaterMark, Optional<LineStatus> line) {
      this(namespace, highWaterMark, line, false);
    }

    /** Creates an entry without capacity information. */
    public Listed(NamespaceRecord namespace, OptionalLong highWaterMark) {
      this(namespace, highWaterMark, Optional.empty());
    }
  }

  /**
   * The remaining capacity of a line.
   *
   * @param period the label of the current period; empty if the line never resets
   * @param left how many values can still be reserved
   * @param all the total number of values in the line
   * @param exhausted when the line runs out at the recent rate; empty if unknown, or if the period
   *     ends first
   * @param perSecond how many values were taken per second in the last minutes
   */
  record LineStatus(
      Optional<String> period, long left, long all, Optional<Instant> exhausted, double perSecond) {

    /** Returns the remaining fraction of the line, from 1 to 0. */
    public double leftShare() {
      return (double) left / all;
    }
  }

  /**
   * Example IDs.
   *
   * @param period the period of the examples
   * @param examples up to {@link #PREVIEW_IDS}, fewer if the line runs out
   * @param warnings pitfalls in using or storing these IDs, each with a remedy
   */
  record Preview(Optional<String> period, List<String> examples, List<String> warnings) {}

  /**
   * A page of namespaces, ordered by name.
   *
   * @param nextPageToken empty on the last page
   */
  record Page(List<Listed> namespaces, Optional<String> nextPageToken) {}

  /**
   * A committed change, and how far it has propagated.
   *
   * @param created whether the namespace did not exist before
   * @param inForceOn nodes that have applied the change and dropped older holdings
   * @param stillHolding nodes that did not respond; their holdings expire by {@code
   *     heldUntilMillis}
   * @param heldUntilMillis the Unix time by which the change is in effect everywhere, even if those
   *     nodes never respond
   * @param warnings risks of the stored rule, each with a remedy
   */
  record Change(
      NamespaceRecord namespace,
      boolean created,
      List<NodeName> inForceOn,
      List<NodeName> stillHolding,
      long heldUntilMillis,
      List<String> warnings) {

    /** Creates a change without warnings. */
    public Change(
        NamespaceRecord namespace,
        boolean created,
        List<NodeName> inForceOn,
        List<NodeName> stillHolding,
        long heldUntilMillis) {
      this(namespace, created, inForceOn, stillHolding, heldUntilMillis, List.of());
    }
  }
}
