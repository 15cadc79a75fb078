package io.tidemark.tools.check;

import io.tidemark.tools.check.ClusterReading.MemberMetric;
import io.tidemark.tools.check.Finding.Thresholds;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Tenths;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks replication lag. */
@Command(
    name = "lag",
    description =
        "Check how many committed log entries the slowest member has yet to apply. An"
            + " unresponsive member is a warning.",
    exitCodeOnInvalidInput = Finding.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = Finding.Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check lag --warning 500 --critical 5000"})
final class CheckLagCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = {"-w", "--warning"},
      paramLabel = "ENTRIES",
      defaultValue = "1000",
      description = "Warn above this many entries (default: ${DEFAULT-VALUE}).")
  private double warning;

  @Option(
      names = {"-c", "--critical"},
      paramLabel = "ENTRIES",
      defaultValue = "10000",
      description = "Critical above this many entries (default: ${DEFAULT-VALUE}).")
  private double critical;

  @Override
  public Integer call() {
    Thresholds thresholds = Checks.thresholds(spec, warning, critical);
    MemberMetric lag = new MemberMetric("", "", member -> ClusterReading.number(member.lag()));
    return ClusterReading.evaluate(
            "lag",
            client,
            reading ->
                reading.each(
                    "lag",
                    thresholds,
                    List.of(lag),
                    worst ->
                        "the largest lag is %s, of %s"
                            .formatted(Tenths.plain(worst.value()), worst.label())))
        .print(spec, client);
  }
}
