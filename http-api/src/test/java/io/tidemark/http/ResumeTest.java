package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.InMemoryNode;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

/** A gapless sequence resumes after a restore only once the end of each open line is stated. */
final class ResumeTest extends SharedServer {

  private static final String PATH = "/v1/namespaces/inv";

  private final int year = InMemoryNode.START.atOffset(ZoneOffset.UTC).getYear();

  private static void create(String fields) throws Exception {
    createNamespace("inv", "{\"kind\":\"sequence\",\"mode\":\"gapless\",%s}".formatted(fields));
  }

  private static String issue(String ref, String query) throws Exception {
    return ok(server.post("/generate?namespace=inv&ref=" + ref + query, "")).path("id").asString();
  }

  private static void importOne(String id) throws Exception {
    String body = "{\"documents\":[{\"id\":\"%1$s\",\"ref\":\"%1$s\"}]}".formatted(id);
    ok(server.post(PATH + "/documents/import", body));
  }

  private static Reply resume(String body) throws Exception {
    return server.post(PATH + "/resume", body);
  }

  private static void assertUnstated(String lines, String body) throws Exception {
    Reply reply = resume(body);
    assertProblem(reply, 409, "namespace_held");
    assertTrue(reply.body().contains("no import for " + lines + ";"), reply::body);
    assertTrue(server.get(PATH + "/hold").json().path("held").asBoolean());
  }

  @Test
  void aRequestThatStatesNothingKeepsTheHold() throws Exception {
    create("\"template\":\"INV-{seq}\"");
    issue("a", "");
    server.node.restoreWithHolds();

    assertUnstated("its counter", "{}");
    assertUnstated("its counter", "{\"after\":[],\"dry_run\":true}");
    assertUnstated("its counter", "{\"nothing_else_issued\":false}");

    ok(resume("{\"nothing_else_issued\":true}"));
    assertEquals("INV-2", issue("b", ""));
    ok(resume("{}"));
  }

  @Test
  void anImportCountsOnlyIfItEndsTheLineAndFollowsTheRestore() throws Exception {
    create("\"template\":\"INV-{seq}\"");
    importOne("INV-3");
    server.node.restoreWithHolds();
    assertUnstated("its counter", "{}");

    importOne("INV-2");
    assertUnstated("its counter", "{}");

    importOne("INV-4");
    ok(resume("{}"));
    assertEquals("INV-5", issue("b", ""));
  }

  @Test
  void everySeriesNeedsALastIdOrAnImport() throws Exception {
    create("\"template\":\"{series}-{seq}\"");
    issue("a", "&series=A");
    issue("b", "&series=B");
    server.node.restoreWithHolds();

    assertUnstated("series B", "{\"after\":[\"A-1\"]}");
    importOne("B-2");
    assertUnstated("series A", "{}");
    ok(resume("{\"after\":[\"A-1\"]}"));
  }

  @Test
  void anAllowedSeriesMayHaveBeenFirstUsedAfterTheBackup() throws Exception {
    create("\"template\":\"{series}-{seq}\",\"allowed_series\":[\"A\",\"B\"]");
    issue("a", "&series=A");
    server.node.restoreWithHolds();

    assertUnstated("series B", "{\"after\":[\"A-1\"]}");
    ok(resume("{\"after\":[\"A-1\",\"B-3\"]}"));
    assertEquals("B-4", issue("b", "&series=B"));
  }

  @Test
  void aSequenceThatTheBackupLacksNeedsAStatementToo() throws Exception {
    server.node.restoreWithHolds();
    create("\"template\":\"{series}-{seq}\"");
    assertUnstated("any series", "{}");
    ok(resume("{\"after\":[\"A-7\"]}"));
  }

  @Test
  void everyOpenPeriodCountsEvenWithoutALine() throws Exception {
    create("\"template\":\"{date:yyyy}-{seq}\",\"reset\":\"yearly\",\"late\":\"366d\"");
    server.node.restoreWithHolds();

    assertUnstated("period " + (year - 1), "{\"after\":[\"%d-5\"]}".formatted(year));
    importOne((year - 1) + "-9");
    assertUnstated("period " + year, "{}");
    ok(resume("{\"after\":[\"%d-5\"]}".formatted(year)));
  }
}
