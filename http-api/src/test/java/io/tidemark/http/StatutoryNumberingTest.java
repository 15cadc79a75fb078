package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertFaults;
import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Problem;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Rules with quarters, fiscal years and late documents. */
class StatutoryNumberingTest extends SharedServer {

  private static final String INVOICES = "/v1/namespaces/invoices";

  @Test
  void aFiscalYearRoundTrips() throws Exception {
    String rule =
        """
        {"kind":"sequence","template":"INV/{date:FF-ff}/{seq:4}","reset":"yearly",
         "year_starts":"04-01","zone":"Asia/Kolkata"}
        """;
    assertEquals(201, server.put(INVOICES, rule).status());
    JsonNode read = server.get(INVOICES).json();
    assertEquals("yearly", read.path("reset").asString());
    assertEquals("04-01", read.path("year_starts").asString());
    assertEquals(200, server.put(INVOICES, rule).status());
  }

  @Test
  void theDefaultYearStartIsOmitted() throws Exception {
    String rule =
        "{\"kind\":\"sequence\",\"template\":\"{date:yyyy'Q'Q}-{seq}\",\"reset\":\"quarterly\"}";
    assertEquals(201, server.put(INVOICES, rule).status());
    JsonNode read = server.get(INVOICES).json();
    assertEquals("quarterly", read.path("reset").asString());
    assertTrue(read.path("year_starts").isMissingNode());
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-17", "2026-12-17T15"})
  void aDateIsPassedOnWithTheRequest(String date) throws Exception {
    String rule =
        "{\"kind\":\"sequence\",\"template\":\"{date:yyyyMM}-{seq}\",\"reset\":\"monthly\"}";
    assertEquals(201, server.put(INVOICES, rule).status());
    Reply reply =
        server.post("/generate", "{\"namespace\":\"invoices\",\"date\":\"%s\"}".formatted(date));
    assertEquals(200, reply.status(), reply.body());
    IssueRequest issued = server.node.issued.element();
    assertEquals(DocumentDate.parse(date), Optional.ofNullable(issued.date()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"date\":\"30.11.2026\"}",
        "{\"date\":\"2026-02-29\"}",
        "{\"date\":\"2026-11-30T24\"}",
        "{\"date\":\"0026-11-30\"}",
        "{\"date\":20261130}",
        "{\"date\":\"2026-11-30\",\"format\":\"ulid\"}"
      })
  void rejectsAnInvalidOrInapplicableDate(String body) throws Exception {
    Reply reply = server.post("/generate", body);
    assertProblem(reply, 422, "request_invalid");
    assertFaults(reply, "date");
  }

  @Test
  void aPeriodThatIsNotOpenIsNotRetryable() throws Exception {
    server.node.problem = Problem.refused(Problem.Code.PERIOD_NOT_OPEN, "period 2026-11 ended");
    assertProblem(server.post("/generate", "{\"date\":\"2026-11-30\"}"), 409, "period_not_open");
  }

  @ParameterizedTest
  @CsvSource({"5d, 5d", "48h, 2d", "90m, 90m", "3600s, 1h", "61s, 61s"})
  void lateIsReturnedInTheLargestUnit(String given, String returned) throws Exception {
    String rule =
        """
        {"kind":"sequence","template":"{date:yyyyMM}-{seq}","reset":"monthly","late":"%s"}
        """
            .formatted(given);
    assertEquals(201, server.put(INVOICES, rule).status());
    assertEquals(returned, server.get(INVOICES).json().path("late").asString());
    assertEquals(200, server.put(INVOICES, rule.replace(given, returned)).status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"template\":\"{date:FFFF}-{seq}\",\"reset\":\"yearly\",\"year_starts\":\"4-1\"|year_starts",
        "\"template\":\"{date:FFFF}-{seq}\",\"reset\":\"yearly\",\"year_starts\":\"02-29\"|year_starts",
        "\"template\":\"{date:FFFF}-{seq}\",\"reset\":\"yearly\",\"year_starts\":4|year_starts",
        "\"template\":\"{date:yyyy}-{seq}\",\"reset\":\"yearly\",\"year_starts\":\"04-01\"|template",
        "\"year_starts\":\"04-01\"|year_starts",
        "\"template\":\"{date:yyyy}-{seq}\",\"reset\":\"yearly\",\"late\":\"5\"|late",
        "\"template\":\"{date:yyyy}-{seq}\",\"reset\":\"yearly\",\"late\":\"500d\"|late",
        "\"template\":\"{date:yyyy}-{seq}\",\"reset\":\"yearly\",\"late\":5|late",
        "\"late\":\"5d\"|late"
      })
  void invalidPeriodSettingsAreRejectedWithAFieldError(String fields, String field)
      throws Exception {
    Reply reply = server.put(INVOICES, "{\"kind\":\"sequence\",%s}".formatted(fields));
    assertProblem(reply, 422, "rule_invalid");
    assertFaults(reply, field);
  }
}
