package io.tidemark.tools.check;

import io.tidemark.http.api.cluster.Member;
import io.tidemark.node.service.ClockOffset;
import io.tidemark.tools.check.ClusterReading.MemberMetric;
import io.tidemark.tools.check.Finding.Thresholds;
import io.tidemark.tools.client.ClientOptions;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks that clocks agree. */
@Command(
    name = "clock",
    description =
        "Check each member's clock offset from the cluster median, in either direction. A"
            + " node with a large offset can't reserve time windows. An unresponsive member is"
            + " a warning.",
    exitCodeOnInvalidInput = Finding.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = Finding.Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check clock --warning 250 --critical 5000"})
final class CheckClockCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = {"-w", "--warning"},
      paramLabel = "MILLIS",
      defaultValue = "1000",
      description = "Warn above this many milliseconds (default: ${DEFAULT-VALUE}).")
  private double warning;

  @Option(
      names = {"-c", "--critical"},
      paramLabel = "MILLIS",
      defaultValue = "10000",
      description = "Critical above this many milliseconds (default: ${DEFAULT-VALUE}).")
  private double critical;

  @Override
  public Integer call() {
    Thresholds thresholds = Checks.thresholds(spec, warning, critical);
    MemberMetric offset = new MemberMetric("", "ms", CheckClockCommand::offsetMillis);
    return ClusterReading.evaluate(
            "clock",
            client,
            reading ->
                reading.each(
                    "clock",
                    thresholds,
                    List.of(offset),
                    worst ->
                        "%s is the farthest off, by %s"
                            .formatted(
                                worst.label(), new ClockOffset((long) worst.value()).amount())))
        .print(spec, client);
  }

  private static double offsetMillis(Member member) {
    Long offset = member.clockOffsetMillis();
    return offset == null ? -1 : Math.abs(offset.doubleValue());
  }
}
