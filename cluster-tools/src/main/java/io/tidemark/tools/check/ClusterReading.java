package io.tidemark.tools.check;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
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

/** One node's view of the cluster members, as input for a check. */
record ClusterReading(JsonNode cluster) {

  /** Fetches the cluster status from any endpoint and evaluates it. A failed fetch is UNKNOWN. */
  static Finding evaluate(
      String check, ClientOptions client, Function<ClusterReading, Finding> judge) {
    ApiResult result = client.call(ApiCall.get("/v1/cluster"));
    return switch (result) {
      case ApiResult.Response response when response.succeeded() -> {
        try {
          yield judge.apply(new ClusterReading(new JsonMapper().readTree(response.text())));
        } catch (JsonProcessingException e) {
          yield Finding.unknown(check, response.endpoint() + " did not answer JSON");
        }
      }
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
  record MemberMetric(String label, String unit, ToDoubleFunction<JsonNode> number) {}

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
    for (JsonNode member : cluster.path("members")) {
      String name = member.path("name").asText();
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

  /** Returns a member's numeric field, or -1 if it is missing. */
  static double number(JsonNode member, String field) {
    return member.path(field).asDouble(-1);
  }
}
