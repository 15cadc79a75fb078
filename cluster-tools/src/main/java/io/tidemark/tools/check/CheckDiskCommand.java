package io.tidemark.tools.check;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.LimitUse;
import io.tidemark.http.api.cluster.LimitsReport;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.tools.check.ClusterReading.MemberMetric;
import io.tidemark.tools.check.Finding.Measure;
import io.tidemark.tools.check.Finding.Thresholds;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Tenths;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks storage usage. */
@Command(
    name = "disk",
    description = {
      "Check the usage of each data directory's disk, of the live store's memory map,"
          + " and of the limits of the replicated state and its history.",
      "An unresponsive member is a warning."
    },
    exitCodeOnInvalidInput = Finding.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = Finding.Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check disk --warning 70 --critical 85"})
final class CheckDiskCommand implements Callable<Integer> {

  /** The replicated state stops growing at this fraction of its maximum size. */
  private static final double GROWTH_END_SHARE = 0.8;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = {"-w", "--warning"},
      paramLabel = "PERCENT",
      defaultValue = "80",
      description = "Warn above this percentage used (default: ${DEFAULT-VALUE}).")
  private double warning;

  @Option(
      names = {"-c", "--critical"},
      paramLabel = "PERCENT",
      defaultValue = "90",
      description = "Critical above this percentage used (default: ${DEFAULT-VALUE}).")
  private double critical;

  @Override
  public Integer call() {
    Thresholds thresholds = Checks.thresholds(spec, warning, critical);
    return ClusterReading.evaluate("disk", client, reading -> judge(reading, thresholds))
        .print(spec, client);
  }

  private Finding judge(ClusterReading reading, Thresholds thresholds) {
    List<Measure> measures = new ArrayList<>();
    double rows = rowsPercent(reading.cluster());
    if (rows >= 0) {
      measures.add(new Measure("rows", rows, "%", thresholds));
    }
    // An older version doesn't report these limits.
    if (client.call(ApiCall.get("/v1/cluster/limits")) instanceof ApiResult.Response response
        && response.succeeded()) {
      response
          .tryAs(LimitsReport.class)
          .ifPresent(
              limits -> {
                add(measures, "documents", limits.documents(), thresholds);
                add(measures, "transactions", limits.transactions(), thresholds);
                add(measures, "idempotency_records", limits.idempotencyRecords(), thresholds);
              });
    }
    return reading.each(
        "disk",
        thresholds,
        List.of(
            new MemberMetric("_disk", "%", CheckDiskCommand::diskPercent),
            new MemberMetric("_map", "%", CheckDiskCommand::mapPercent)),
        measures,
        worst ->
            "%s is the fullest, %s %% used".formatted(worst.label(), Tenths.plain(worst.value())));
  }

  private static void add(
      List<Measure> measures, String label, @Nullable LimitUse use, Thresholds thresholds) {
    if (use != null) {
      measures.add(
          new Measure(label, percent((double) use.used(), (double) use.limit()), "%", thresholds));
    }
  }

  private static double rowsPercent(Cluster cluster) {
    return percent(
        ClusterReading.number(cluster.rows()),
        ClusterReading.number(cluster.rowsMax()) * GROWTH_END_SHARE);
  }

  private static double diskPercent(Member member) {
    double total = ClusterReading.number(member.diskTotalBytes());
    double usable = ClusterReading.number(member.diskUsableBytes());
    return usable < 0 ? -1 : percent(total - usable, total);
  }

  private static double mapPercent(Member member) {
    return percent(
        ClusterReading.number(member.mapUsedBytes()), ClusterReading.number(member.mapBytes()));
  }

  private static double percent(double part, double whole) {
    return part < 0 || whole <= 0 ? -1 : part / whole * 100;
  }
}
