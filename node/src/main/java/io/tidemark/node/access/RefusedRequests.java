package io.tidemark.node.access;

import io.tidemark.access.Permission;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Caller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts refused requests until they are recorded in the audit log. Callers can create unlimited
 * distinct groups, so groups beyond a limit are merged into one. Thread-safe.
 */
final class RefusedRequests {

  private final Map<Group, Long> counts = new HashMap<>();

  private record Group(TenantId tenant, String principal, String permission, String namespace) {}

  synchronized void count(Caller caller, Permission permission, @Nullable NamespaceName namespace) {
    // An anonymous caller could name any number of namespaces.
    String name = namespace == null || caller.isAnonymous() ? "" : namespace.value();
    count(new Group(caller.tenant(), caller.principal().text(), permission.word(), name), 1);
  }

  private void count(Group group, long times) {
    boolean room = counts.size() < EventCommand.RecordDenials.GROUPS_MAX - 1;
    Group counted =
        room || counts.containsKey(group) ? group : new Group(TenantId.DEFAULT, "", "several", "");
    counts.merge(counted, times, Long::sum);
  }

  /** Restores counts that could not be recorded. */
  synchronized void putBack(List<EventCommand.DeniedRequests> refusals) {
    for (EventCommand.DeniedRequests refusal : refusals) {
      count(
          new Group(
              refusal.tenant(), refusal.principal(), refusal.permission(), refusal.namespace()),
          refusal.count());
    }
  }

  /** Returns and resets the counts. */
  synchronized List<EventCommand.DeniedRequests> take() {
    List<EventCommand.DeniedRequests> taken = new ArrayList<>();
    counts.forEach((group, count) ->
        taken.add(
            new EventCommand.DeniedRequests(
                group.tenant(), group.principal(), group.permission(), group.namespace(), count)));
    counts.clear();
    return taken;
  }
}
