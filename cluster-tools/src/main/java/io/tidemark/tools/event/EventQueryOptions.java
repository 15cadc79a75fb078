package io.tidemark.tools.event;

import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.Pages;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select events and their order. */
final class EventQueryOptions {

  @Option(names = "--newest", description = "List the newest events first.")
  private boolean newest;

  @MayBeEmpty
  @Option(
      names = "--action",
      paramLabel = "NAME",
      description = "Only this action, or those of a group such as 'transaction'.")
  private @Nullable String action;

  @Option(
      names = "--object",
      paramLabel = "NAME",
      description = "Only events about this object, such as a namespace, an ID or a ref.")
  private @Nullable String object;

  @Option(
      names = "--principal",
      paramLabel = "NAME",
      description = "Only events caused by this principal, or by the keys of this name.")
  private @Nullable String principal;

  @Option(
      names = "--request-id",
      paramLabel = "ID",
      description = "Only events caused by this request.")
  private @Nullable String requestId;

  @MayBeEmpty
  @Option(
      names = "--from",
      paramLabel = "TIME",
      description = "The earliest time or UTC day, such as 2026-12-22T10:00:00Z or 2026-12-22.")
  private @Nullable String from;

  @MayBeEmpty
  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "The latest time or UTC day, inclusive.")
  private @Nullable String to;

  private boolean withIds;

  /** Requests the printed IDs too, with which a line can't be verified. */
  void includeIds() {
    withIds = true;
  }

  boolean isNewestFirst() {
    return newest;
  }

  /** Appends the options to a path. */
  String addedTo(String path) {
    // Without another parameter, a node would ignore a malformed --from.
    String order = newest ? "newest" : from == null ? null : "oldest";
    String query = Pages.withParameter(path, "order", order);
    query = Pages.withParameter(query, "action", action);
    query = Pages.withParameter(query, "object", object);
    query = Pages.withParameter(query, "principal", principal);
    query = Pages.withParameter(query, "request_id", requestId);
    query = Pages.withParameter(query, "from", from);
    query = Pages.withParameter(query, "to", to);
    return Pages.withParameter(query, "include_ids", withIds ? "true" : null);
  }
}
