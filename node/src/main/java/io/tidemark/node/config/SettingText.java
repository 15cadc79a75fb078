package io.tidemark.node.config;

import io.tidemark.core.time.TimeCommand.SetStepLimit;
import io.tidemark.core.value.LogPosition;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses and formats the values of settings whose types can't do so themselves. */
final class SettingText {
  private static final Pattern POSITION = Pattern.compile("(\\d{1,18}):(\\d{1,18})");
  private static final Pattern DURATION = Pattern.compile("([1-9]\\d{0,5})([smhd])");

  private SettingText() {}

  static long parseMillis(String text) {
    Matcher matcher = DURATION.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "'%s' is not a duration like 90s, 30m, 6h or 1d".formatted(text));
    }
    long unitMillis =
        switch (matcher.group(2)) {
          case "s" -> 1_000;
          case "m" -> 60_000;
          case "h" -> 3_600_000;
          default -> 86_400_000;
        };
    return Long.parseLong(matcher.group(1)) * unitMillis;
  }

  static long parseStepLimit(String text) {
    SetStepLimit limit = new SetStepLimit(parseMillis(text));
    if (!limit.isValid()) {
      throw new IllegalArgumentException("'%s' is not %s".formatted(text, SetStepLimit.RANGE));
    }
    return limit.millis();
  }

  static String parseJoin(String text) {
    if (text.equals(NodeConfig.JOIN_EXISTING)
        || text.equals(NodeConfig.JOIN_AUTO)
        || Discovery.isClusterId(text)) {
      return text;
    }
    throw new IllegalArgumentException(
        "'%s' is neither '%s', '%s' nor a cluster id, which 'tidemark cluster status -o json' prints"
            .formatted(text, NodeConfig.JOIN_AUTO, NodeConfig.JOIN_EXISTING));
  }

  static boolean parseBoolean(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new IllegalArgumentException("'%s' is neither true nor false".formatted(text));
    };
  }

  static LogPosition parsePosition(String text) {
    Matcher matcher = POSITION.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("'%s' is not TERM:INDEX of an entry".formatted(text));
    }
    return new LogPosition(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
  }

  static String formatPosition(LogPosition position) {
    return position.term() + ":" + position.index();
  }

  /** Leaves out a node that is only among the peers because it advertises an address. */
  static String formatPeers(NodeConfig config) {
    return config.peers().entrySet().stream()
        .filter(
            peer -> config.start().discovery().founder() || !peer.getKey().equals(config.name()))
        .map(peer -> peer.getKey() + "=" + peer.getValue())
        .collect(Collectors.joining(","));
  }
}
