package io.tidemark.node.access;

import io.tidemark.clock.Ticker;
import io.tidemark.core.access.AccessCommand.ConfirmSecret;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.service.request.Problem;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates authorizers for tests in any package. */
public final class Authorizers {

  private Authorizers() {}

  public static Authorizer ofMember(
      AccessState state,
      TokenState tokens,
      Supplier<@Nullable Problem> read,
      Freshness freshness,
      Function<TenantId, DailyQuota.Shares> shares,
      Ticker ticker,
      InstantSource wall) {
    return new Authorizer(
        state,
        tokens,
        read,
        Authorizers::unexpected,
        freshness,
        shares,
        LookupLimiter.MEMBER_PER_SECOND_MAX,
        ticker,
        wall);
  }

  private static void unexpected(ConfirmSecret command) {
    throw new AssertionError("no key has rotated itself, but got " + command);
  }
}
