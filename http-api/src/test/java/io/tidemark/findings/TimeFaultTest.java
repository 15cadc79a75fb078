package io.tidemark.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.json.ApiJson;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.DeserializationFeature;

final class TimeFaultTest {

  @ParameterizedTest
  @CsvSource({
    "false, 12:00, 12:00, OK",
    "false, 04:00, 12:00, OK",
    "false, 04:00, 04:00, CRITICAL",
    "true, 20:00, 20:00, CRITICAL"
  })
  void timeThatIsHeldOrAheadOfAMajorityIsCritical(
      boolean held, String first, String second, CheckResult.Level expected) throws IOException {
    String json =
        "{'self':'n1','replicated_time':%s,'held_time':%s,'members':[%s,%s,%s]}"
            .formatted(
                at("12:00"),
                held ? at(first) : "null",
                voter("n1", first),
                voter("n2", second),
                voter("n3", "12:00"));
    Cluster cluster =
        ApiJson.MAPPER
            .readerFor(Cluster.class)
            .without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .readValue(json.replace('\'', '"'));
    assertEquals(
        expected, new ClusterChecks(cluster).clock(new CheckResult.Thresholds(1, 2)).level());
    assertEquals(
        List.of(expected.name().toLowerCase(Locale.ROOT)),
        new Diagnosis(cluster, null, Instant.EPOCH)
            .findings().findings().stream()
                .filter(finding -> finding.check().equals("clock"))
                .map(finding -> finding.severity())
                .toList());
  }

  private static String voter(String name, String time) {
    return "{'name':'%s','role':'voter','state':'up','clock_offset_millis':0,'clock':%s}"
        .formatted(name, at(time));
  }

  private static String at(String time) {
    return "'2027-01-01T%s:00Z'".formatted(time);
  }
}
