package io.tidemark.tools.ship;

import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.event.EventFeed;
import io.tidemark.tools.event.FeedScope;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a change of API key from silently leaving gaps in a target. A cursor also advances past
 * events that its key can't read, so it is valid only for the scope it was written with.
 */
final class KeyChangeCheck {

  private final ClientOptions client;
  private final String accepted;
  private final Consumer<String> log;
  private @Nullable String stated;

  /**
   * Creates a check for one run of the shipper.
   *
   * @param accepted the scope that the user accepts despite gaps; empty for none
   */
  KeyChangeCheck(ClientOptions client, String accepted, Consumer<String> log) {
    this.client = client;
    this.accepted = accepted;
    this.log = log;
  }

  /**
   * Reconciles the scope of a page with the target's, before the page is shipped.
   *
   * @param scope of the page
   * @param next the number of the first event that the cursor has not passed
   * @return whether the cursor was moved back, so that the page must be discarded
   */
  boolean rewinds(Target target, String cursor, String scope, long next)
      throws IOException, ShippingRefusedException {
    if (!scope.equals(stated)) {
      log.accept(FeedScope.describe(scope));
      stated = scope;
    }
    String recorded = target.scope();
    if (scope.equals(recorded)) {
      return false;
    }
    if (!cursor.isEmpty() && !scope.equals(accepted)) {
      if (scope.equals(FeedScope.CLUSTER)) {
        if (target.rewind(cursor, scope)) {
          log.accept(
              history(recorded) + "; adding the missing events, as far as the cluster keeps them");
          return true;
        }
        requireComplete(target, cursor, next);
      } else if (!recorded.isEmpty()) {
        throw new ShippingRefusedException(
            "%s, but this key has scope %s, so events would be left out. Use a key with scope %s, ship to a new target, or continue anyway with --accept-scope %s"
                .formatted(history(recorded), scope, recorded, scope));
      }
    }
    target.recordScope(cursor, scope);
    return false;
  }

  /**
   * Fails if the target lacks earlier events. Files and topics are append-only, so those can't be
   * added in order.
   */
  private void requireComplete(Target target, String cursor, long next)
      throws IOException, ShippingRefusedException {
    String recorded = target.scope();
    Optional<Inventory> inventory =
        recorded.isEmpty() ? target.inventory(cursor) : Optional.empty();
    String known = recorded.isEmpty() ? FeedScope.TENANT + "default" : recorded;
    long missing =
        count(
            next,
            inventory.isPresent()
                ? inventory.get()::lacks
                : event -> !known.equals(FeedScope.TENANT + event.text("tenant")));
    if (missing == 0) {
      return;
    }
    if (recorded.isEmpty() && inventory.isEmpty()) {
      log.accept(
          "%s, and its events can't be read back. Unless it was filled with a root key, it lacks up to %d events of other tenants; a new target would get them"
              .formatted(history(recorded), missing));
      return;
    }
    throw new ShippingRefusedException(
        "%s, and lacks %d earlier events, which can't be added in order. Ship to a new target, which gets all events that the cluster keeps, or continue without them with --accept-scope cluster"
            .formatted(history(recorded), missing));
  }

  /** Counts the retained events before {@code next} that match the predicate. */
  private long count(long next, Predicate<ShippedEvent> missing) throws IOException {
    EventFeed feed = new EventFeed(client, "");
    long count = 0;
    while (true) {
      List<String> lines = feed.nextLines(false).lines();
      if (!feed.scope().equals(FeedScope.CLUSTER)) {
        throw new IOException("the key changed while the target was checked");
      }
      for (String line : lines) {
        ShippedEvent event = ShippedEvent.of(line);
        if (EventFeed.numberOf(event.id()) >= next) {
          return count;
        }
        count += missing.test(event) ? 1 : 0;
      }
      if (lines.isEmpty()) {
        return count;
      }
    }
  }

  private static String history(String recorded) {
    return recorded.isEmpty()
        ? "the target has no record of its scope"
        : "the target was filled with scope " + recorded;
  }
}
