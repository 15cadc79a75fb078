package io.tidemark.node.access;

import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.access.AccessControlService.Denial;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records recent unauthorized requests, so that operators can see which clients would be locked out
 * before they enforce access. Groups identical requests and keeps the most recent groups.
 * Thread-safe.
 */
final class Denials {

  private static final int GROUPS_MAX = 200;

  /** Limits how many new groups are logged per minute, because callers can invent names. */
  private static final int LOGGED_PER_MINUTE_MAX = 60;

  private static final long MINUTE_MILLIS = 60_000;

  private final InstantSource wall;
  private final Map<Group, Count> counts =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Group, Count> eldest) {
          return size() > GROUPS_MAX;
        }
      };

  private long minute;
  private int logged;

  private record Group(
      Principal principal,
      String from,
      Permission permission,
      @Nullable NamespaceName namespace,
      String fault) {}

  private record Count(long times, Instant last) {}

  Denials(InstantSource wall) {
    this.wall = wall;
  }

  /**
   * Records a request.
   *
   * @return whether it is the first of its group and should be logged
   */
  synchronized boolean add(
      Principal principal,
      String from,
      Permission permission,
      @Nullable NamespaceName namespace,
      String fault) {
    Count now =
        counts.merge(
            new Group(principal, from, permission, namespace, fault),
            new Count(1, wall.instant()),
            (old, one) -> new Count(old.times() + 1, one.last()));
    return now.times() == 1 && mayLog(now.last());
  }

  private boolean mayLog(Instant last) {
    long present = last.toEpochMilli() / MINUTE_MILLIS;
    if (present != minute) {
      minute = present;
      logged = 0;
    }
    return ++logged <= LOGGED_PER_MINUTE_MAX;
  }

  /** Returns the groups, newest first. */
  synchronized List<Denial> latest() {
    List<Denial> latest = new ArrayList<>();
    counts.forEach((group, count) ->
        latest.add(
            new Denial(
                group.principal(),
                group.from(),
                group.permission(),
                group.namespace(),
                group.fault(),
                count.times(),
                count.last())));
    latest.sort(Comparator.comparing(Denial::last).reversed());
    return latest;
  }
}
