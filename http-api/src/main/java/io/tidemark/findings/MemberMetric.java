package io.tidemark.findings;

import io.tidemark.http.api.cluster.Member;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * A number that each member reports.
 *
 * @param label a suffix, possibly empty, that follows the member's name in a measure's label
 * @param number extracts the value, which is negative if the member doesn't report it
 */
record MemberMetric(String label, String unit, ToDoubleFunction<Member> number) {

  static final MemberMetric LAG = new MemberMetric("", "", member -> orNegative(member.lag()));
  static final MemberMetric CLOCK = new MemberMetric("", "ms", MemberMetric::offsetMillis);
  static final MemberMetric DISK = new MemberMetric("_disk", "%", MemberMetric::diskPercent);
  static final MemberMetric MAP =
      new MemberMetric(
          "_map",
          "%",
          member -> percent(orNegative(member.mapUsedBytes()), orNegative(member.mapBytes())));

  /** Returns a reported number, or -1 if it is unknown. */
  static double orNegative(@Nullable Long value) {
    return value == null ? -1 : value.doubleValue();
  }

  /** Returns a percentage, or -1 if it is unknown. */
  static double percent(double part, double whole) {
    return part < 0 || whole <= 0 ? -1 : part / whole * 100;
  }

  private static double offsetMillis(Member member) {
    Long offset = member.clockOffsetMillis();
    return offset == null ? -1 : Math.abs(offset.doubleValue());
  }

  private static double diskPercent(Member member) {
    double total = orNegative(member.diskTotalBytes());
    double usable = orNegative(member.diskUsableBytes());
    return usable < 0 ? -1 : percent(total - usable, total);
  }
}
