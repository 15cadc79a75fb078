package io.tidemark.tools.check;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.tools.check.Finding.Level;
import io.tidemark.tools.check.Finding.Measure;
import io.tidemark.tools.check.Finding.Thresholds;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** One node's view of the cluster members, as input for a check. */
record ClusterReading(Cluster cluster) {

  /** Fetches the cluster status from any endpoint and evaluates it. A failed fetch is UNKNOWN. */
  static Finding evaluate(
      String check, ClientOptions client, Function<ClusterReading, Finding> judge) {
    ApiResult result = client.call(ApiCall.get("/v1/cluster"));
    return switch (result) {
      case ApiResult.Response response when response.succeeded() ->
          response
              .tryAs(Cluster.class)
              .map(ClusterReading::new)
              .map(judge)
              .orElseGet(
                  () -> Finding.unknown(check, response.endpoint() + " did not answer JSON"));
      case ApiResult.Response response ->
          Finding.unknown(check, Failure.of(response).lines().getFirst());
      case ApiResult.Unreachable unreachable ->
          Finding.unknown(
              check, "no endpoint answered: " + String.join("; ", unreachable.reasons()));
      case ApiResult.Unknown unknown -> Finding.unknown(check, unknown.reason());
    };
  }

  /**
   * A metric that each member reports.
   *
   * @param label a suffix, possibly empty, that follows the member's name in the measure's label
   * @param number extracts the value, which is negative if the member doesn't report it
   */
  record MemberMetric(String label, String unit, ToDoubleFunction<Member> number) {}

  /**
   * Evaluates the metrics of every member against the same thresholds. A missing metric is a
   * warning, because the member's condition is unknown.
   *
   * @param summary describes the worst measure
   */
  Finding each(
      String check,
      Thresholds thresholds,
      List<MemberMetric> numbers,
      Function<Measure, String> summary) {
    return each(check, thresholds, numbers, List.of(), summary);
  }

  /**
   * @param common cluster-wide measures
   */
  Finding each(
      String check,
      Thresholds thresholds,
      List<MemberMetric> numbers,
      List<Measure> common,
      Function<Measure, String> summary) {
    List<Measure> measures = new ArrayList<>(common);
    List<String> silent = new ArrayList<>();
    for (Member member : cluster.members()) {
      String name = member.name();
      for (MemberMetric metric : numbers) {
        OptionalDouble value = known(metric.number().applyAsDouble(member));
        if (value.isPresent()) {
          measures.add(
              new Measure(name + metric.label(), value.getAsDouble(), metric.unit(), thresholds));
        } else if (!silent.contains(name)) {
          silent.add(name);
        }
      }
    }
    return evaluate(check, measures, silent, summary);
  }

  private static Finding evaluate(
      String check,
      List<Measure> measures,
      List<String> silent,
      Function<Measure, String> summary) {
    Optional<Measure> worst = measures.stream().max(Comparator.comparingDouble(Measure::value));
    if (worst.isEmpty()) {
      return Finding.unknown(check, "no member tells");
    }
    Level level =
        worst
            .get()
            .thresholds()
            .of(worst.get().value())
            .or(silent.isEmpty() ? Level.OK : Level.WARNING);
    String missing = silent.isEmpty() ? "" : "; nothing known of " + String.join(", ", silent);
    return new Finding(check, level, summary.apply(worst.get()) + missing, measures);
  }

  private static OptionalDouble known(double value) {
    return value >= 0 ? OptionalDouble.of(value) : OptionalDouble.empty();
  }

  /** Returns a reported number, or -1 if it is unknown. */
  static double number(@Nullable Long value) {
    return value == null ? -1 : value.doubleValue();
  }
}
