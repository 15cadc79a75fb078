package io.tidemark.tools.ship;

import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.event.EventFeed;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Keeps unrelated clusters out of a target. A node answers another cluster's cursor with all of its
 * events, so two clusters that took turns would ship theirs again and again.
 */
final class ClusterCheck {

  private final ClientOptions client;
  private final String accepted;

  /**
   * Creates a check for one run of the shipper.
   *
   * @param accepted the id of a cluster that may ship although it is unrelated; empty for none
   */
  ClusterCheck(ClientOptions client, String accepted) {
    this.client = client;
    this.accepted = accepted;
  }

  /**
   * Returns the last event that the cluster's history shares with a cursor's, if any is known.
   *
   * @param page the events after the cursor
   * @param last the position after that page
   */
  private static Optional<String> shared(String cursor, EventFeed.Page.Lines page, String last)
      throws IOException {
    if (page.gap().isEmpty()) {
      return Optional.of(cursor);
    }
    String common = Gap.of(page.gap()).common();
    if (!common.isEmpty()) {
      return Optional.of(common);
    }
    String next = page.lines().isEmpty() ? last : ShippedEvent.of(page.lines().getFirst()).id();
    return Optional.of(cursor)
        .filter(id -> EventFeed.clusterOf(id).equals(EventFeed.clusterOf(next)));
  }

  /** Returns whether a page may repeat stored events, because another cluster left the cursor. */
  static boolean needsReadBack(String cursor, EventFeed.Page.Lines page, String last)
      throws IOException {
    return shared(cursor, page, last).isEmpty()
        || (!page.gap().isEmpty()
            && !Gap.of(page.gap()).lost()
            && !EventFeed.clusterOf(cursor).equals(EventFeed.clusterOf(last)));
  }

  /**
   * Returns the id to continue after, for another cluster's cursor. Earlier events in the target
   * may share more with this cluster, as when it takes turns with the one it was restored from.
   *
   * @param cluster the id of the cluster that sent the page
   * @throws ShippingRefusedException if the cluster is unrelated to the target, and not accepted
   */
  String resumeAfter(Target target, String cursor, Gap gap, String cluster)
      throws IOException, ShippingRefusedException {
    Optional<List<String>> stored = target.newestOfEachCluster();
    String resume = gap.common().isEmpty() ? "" : cursor;
    long furthest = resume.isEmpty() ? -1 : EventFeed.numberOf(gap.common());
    for (String event : stored.orElse(List.of())) {
      EventFeed feed = new EventFeed(client, event);
      EventFeed.Page.Lines page = feed.nextLines(false);
      long number = shared(event, page, feed.last()).map(EventFeed::numberOf).orElse(-1L);
      if (number > furthest) {
        furthest = number;
        resume = event;
      }
    }
    if (!resume.isEmpty()) {
      return resume;
    }
    if (isRestoredFrom(gap.lineage(), cursor, stored)) {
      return cursor;
    }
    if (cluster.equals(accepted)) {
      return "";
    }
    throw new ShippingRefusedException(
        "the target was filled by cluster %s, and has no event in common with cluster %s. Check --endpoints and --to, ship to a new target, or add this cluster's events anyway with --accept-cluster %s"
            .formatted(EventFeed.clusterOf(cursor), cluster, cluster));
  }

  /** A restored cluster gets the benefit of the doubt if the target can't be read back. */
  private static boolean isRestoredFrom(
      String lineage, String cursor, Optional<List<String>> stored) {
    return !lineage.isEmpty()
        && (lineage.equals(EventFeed.clusterOf(cursor))
            || stored.isEmpty()
            || stored.get().stream().map(EventFeed::clusterOf).anyMatch(lineage::equals));
  }
}
