package io.tidemark.node.transaction;

import io.tidemark.core.RequestHash;
import io.tidemark.core.TransactionRecord;
import io.tidemark.node.issue.RandomBits;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.RequestContext;
import io.tidemark.node.service.Transactions.Name;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the ids of transactions that their callers give none. One that is drawn begins with the
 * time, so that an old one which nobody knows any more can be told from one that never was.
 */
final class TransactionIds {

  private static final HexFormat HEX = HexFormat.of();
  private static final Pattern DRAWN = Pattern.compile("tx_([0-9a-f]{12})[0-9a-f]{16}");

  private final RandomBits random;

  TransactionIds(RandomBits random) {
    this.random = random;
  }

  String idOf(Name name, RequestContext context, long nowMillis) {
    return switch (name) {
      case Name.Given(String id) -> id;
      case Name.ByKey(String key) ->
          "tk_" + RequestHash.of(List.of(context.principal(), "transactions", key)).hex();
      case Name.Drawn _ -> "tx_" + HEX.toHexDigits(nowMillis, 12) + HEX.toHexDigits(random.next());
    };
  }

  /** The error for an id that has no row. */
  static Problem missing(String id, long nowMillis) {
    return mayBeForgotten(id, nowMillis)
        ? Problem.refused(
            Problem.Code.TRANSACTION_FORGOTTEN,
            "transaction %s ended so long ago that nobody knows how".formatted(id))
        : Problem.refused(
            Problem.Code.TRANSACTION_NOT_FOUND, "transaction %s does not exist".formatted(id));
  }

  /** Whether a transaction that nobody knows may have ended so long ago that it was forgotten. */
  static boolean mayBeForgotten(String id, long nowMillis) {
    Matcher drawn = DRAWN.matcher(id);
    return drawn.matches()
        && Long.parseLong(drawn.group(1), 16) + TransactionRecord.KEPT_MILLIS < nowMillis;
  }
}
