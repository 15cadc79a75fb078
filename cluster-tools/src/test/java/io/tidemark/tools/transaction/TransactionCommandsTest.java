package io.tidemark.tools.transaction;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the transaction and gap commands against fake nodes. */
final class TransactionCommandsTest {

  private static final String COMMITTED =
      "{\"id\":\"order-8812\",\"state\":\"committed\",\"reserved\":[{\"namespace\":\"invoices\","
          + "\"count\":1,\"ids\":[\"2026-0001\"]}]}";

  private static String inState(String state) {
    return COMMITTED.replace("committed", state);
  }

  private static String request(FakeNode node, int index) {
    return node.calls().get(index).replace(" application/json", "");
  }

  @Test
  void reserveSendsTheIdAndTheReservations() {
    try (FakeNode node = FakeNode.answering(201, inState("open"))) {
      CommandRun reserved =
          run(
              "tx",
              "reserve",
              "invoices",
              "parcels=3",
              "--id=order-8812",
              "--early",
              "--ttl=1h",
              "--endpoints",
              node.url());
      assertEquals(0, reserved.exit(), reserved.err());
      assertTrue(reserved.out().contains("2026-0001"), reserved.out());
      assertEquals(
          "PUT /v1/transactions/order-8812 {\"reserve\":[{\"namespace\":\"invoices\","
              + "\"number_at\":\"reserve\"},{\"namespace\":\"parcels\",\"count\":3,"
              + "\"number_at\":\"reserve\"}],\"ttl\":\"1h\"}",
          request(node, 0));
      assertEquals(2, run("tx", "reserve", "parcels=many", "--endpoints", node.url()).exit());
    }
  }

  @Test
  void reserveSendsDatesAndSeriesOrNothing() {
    try (FakeNode node = FakeNode.answering(201, inState("open"))) {
      String url = node.url();
      run("tx", "reserve", "a", "b:x=2", "--series=y", "--date=2026-11-30", "--endpoints", url);
      assertEquals(
          "POST /v1/transactions {'reserve':[{'namespace':'a','date':'2026-11-30','series':'y'},"
              + "{'namespace':'b','count':2,'date':'2026-11-30','series':'x'}]}",
          request(node, 0).replace('"', '\''));
      assertEquals(0, run("tx", "reserve", "--endpoints", url).exit());
      assertEquals("POST /v1/transactions {\"reserve\":[]}", request(node, 1));
      assertEquals(2, run("tx", "reserve", "--series=y", "--endpoints", url).exit());
    }
  }

  @Test
  void reserveSendsTheCorrectedDocumentOfItsOnlyNamespace() {
    try (FakeNode node = FakeNode.answering(201, inState("open"))) {
      String url = node.url();
      run("tx", "reserve", "a", "--corrects=7", "--corrects-namespace=b", "--endpoints", url);
      assertEquals(
          "POST /v1/transactions"
              + " {'reserve':[{'namespace':'a','corrects':'7','corrects_namespace':'b'}]}",
          request(node, 0).replace('"', '\''));
      assertEquals(2, run("tx", "reserve", "a", "b", "--corrects=7", "--endpoints", url).exit());
    }
  }

  @Test
  void reserveFailsUnlessTheTransactionIsOpenAndStillPrintsIt() {
    for (String state : List.of("voided", "cancelled", "committed", "unknown")) {
      try (FakeNode node = FakeNode.answering(200, inState(state))) {
        for (String output : List.of("table", "plain", "json")) {
          CommandRun reserved =
              run("tx", "reserve", "--id=order-8812", "-o", output, "--endpoints", node.url());
          assertEquals(ExitCode.CONFLICT.code(), reserved.exit(), reserved.err());
          assertTrue(reserved.out().contains("2026-0001"), reserved.out());
          assertTrue(reserved.err().contains("order-8812 is " + state), reserved.err());
        }
      }
    }
  }

  @Test
  void commitVoidCancelAndShowSendTheirRequests() {
    try (FakeNode node = FakeNode.answering(200, inState("voided"))) {
      String url = node.url();
      assertEquals(0, run("tx", "commit", "a b", "--endpoints", url).exit());
      assertEquals(0, run("tx", "void", "a", "--reason=no", "--endpoints", url).exit());
      assertEquals(0, run("tx", "cancel", "a", "--endpoints", url).exit());
      assertEquals(0, run("tx", "show", "a", "--endpoints", url).exit());
      assertEquals("POST /v1/transactions/a%20b/commit {}", request(node, 0));
      assertEquals("POST /v1/transactions/a/void {\"reason\":\"no\"}", request(node, 1));
      assertEquals("POST /v1/transactions/a/cancel {}", request(node, 2));
      assertEquals("GET /v1/transactions/a", request(node, 3));
      assertEquals(0, run("tx", "commit", "a", "--after-restore", "--endpoints", url).exit());
      assertEquals("POST /v1/transactions/a/commit {\"after_restore\":true}", request(node, 4));
    }
  }

  @Test
  void commitVoidAndSagaAddSendTheAttempt() {
    try (FakeNode node = FakeNode.answering(200, COMMITTED)) {
      String url = node.url();
      run("tx", "commit", "a", "--attempt=17", "--endpoints", url);
      run("tx", "void", "a", "--attempt=17", "--endpoints", url);
      run("saga", "add", "a", "https://a.example", "--attempt=17", "--endpoints", url);
      assertEquals("POST /v1/transactions/a/commit {\"attempt\":\"17\"}", request(node, 0));
      assertEquals("POST /v1/transactions/a/void {\"attempt\":\"17\"}", request(node, 1));
      assertEquals(
          "POST /v1/transactions/a/compensations"
              + " {\"url\":\"https://a.example\",\"attempt\":\"17\"}",
          request(node, 2));
    }
  }

  private static int commitAt(FakeNode first, FakeNode second) {
    return run("tx", "commit", "a", "--endpoints", first.url() + "," + second.url()).exit();
  }

  @Test
  @Tag("slow")
  void aCommitThatMayHaveTakenEffectIsUnknownUntilARetrySucceeds() {
    try (FakeNode hangingUp = FakeNode.hangingUp();
        FakeNode proxy = FakeNode.answering(504, "<html>Gateway Timeout</html>");
        FakeNode unsure = FakeNode.answering(503, "{\"outcome\":\"unknown\"}");
        FakeNode draining = FakeNode.answering(503, "{\"outcome\":\"refused\"}");
        FakeNode refusing = FakeNode.answering(403, "{\"outcome\":\"refused\"}");
        FakeNode well = FakeNode.answering(200, COMMITTED)) {
      for (FakeNode doubtful : List.of(hangingUp, proxy, unsure)) {
        assertEquals(7, commitAt(doubtful, doubtful));
        assertEquals(7, commitAt(doubtful, refusing));
        assertEquals(7, commitAt(doubtful, draining));
        assertEquals(7, commitAt(draining, doubtful));
        assertEquals(0, commitAt(doubtful, well));
      }
      assertEquals(4, commitAt(draining, refusing));
      assertEquals(5, commitAt(draining, draining));
      assertEquals(3, run("tx", "show", "a", "--endpoints", hangingUp.url()).exit());
    }
  }

  @Test
  void aProxyFailureLeavesANonIdempotentChangeUnknown() {
    try (FakeNode proxy = FakeNode.answering(502, "Bad Gateway");
        FakeNode well = FakeNode.answering(200, COMMITTED)) {
      String endpoints = proxy.url() + "," + well.url();
      assertEquals(7, run("tx", "reserve", "invoices", "--endpoints", endpoints).exit());
      assertEquals(7, run("namespace", "set", "a", "max=5", "--endpoints", endpoints).exit());
      assertEquals(List.of(), well.calls());
    }
  }

  @Test
  void listAndGapsPrintTables() {
    try (FakeNode node = FakeNode.answering(200, "{\"transactions\":[%s]}".formatted(COMMITTED))) {
      CommandRun listed =
          run("tx", "list", "--state=open", "--namespace=invoices", "--endpoints", node.url());
      assertTrue(listed.out().contains("2026-0001"), listed.out() + listed.err());
      assertEquals(
          "GET /v1/transactions?state=open&namespace=invoices&limit=1000", request(node, 0));
    }
    String gaps =
        "{\"name\":\"invoices\",\"issued\":\"17\",\"explained\":\"2\",\"complete\":true,\"gaps\":[{\"first\":\"7\",\"last\":\"8\",\"count\":\"2\",\"cause\":\"voided\",\"reason\":\"typed"
            + " twice\"}]}";
    try (FakeNode node = FakeNode.answering(200, gaps)) {
      String url = node.url();
      String table = run("gaps", "invoices", "--endpoints", url).out();
      assertTrue(table.contains("typed twice"), table);
      assertTrue(table.endsWith("\n17 issued, 2 explained, complete\n"), table);
      assertTrue(
          run("gaps", "invoices", "--period=2026-12", "-o", "json", "--endpoints", url)
              .out()
              .contains("\"issued\":\"17\""));
      assertEquals("GET /v1/namespaces/invoices/gaps?period=2026-12&limit=1000", request(node, 1));
      assertEquals(0, run("gaps", "invoices", "--csv", "--endpoints", url).exit());
      assertTrue(node.calls().get(2).contains("text/csv"), node.calls()::toString);
    }
  }

  @Test
  void theTableHasARowForEachReservationAndPlainKeepsItsField() {
    String two =
        """
        {"id":"a","reserved":[{"namespace":"invoices","count":2,"ids":["I-1","I-2"],"period":"2026"},
         {"namespace":"credits","count":1,"corrects":"I-0","corrects_namespace":"invoices"}]}
        """;
    try (FakeNode node = FakeNode.answering(200, two)) {
      for (String action : List.of("reserve", "commit", "show", "void", "cancel")) {
        assertEquals(
            """
            FIELD  VALUE
            id     a

            NAMESPACE  COUNT  NUMBER AT  PERIOD  DATE  SERIES  CORRECTS         IDS
            invoices   2      -          2026    -     -       -                I-1 I-2
            credits    1      -          -       -     -       I-0 in invoices  -
            """,
            run("tx", action, "a", "--endpoints", node.url()).out());
      }
      String plain = run("tx", "commit", "a", "-o", "plain", "--endpoints", node.url()).out();
      assertTrue(plain.startsWith("id\ta\nreserved\t[{\"namespace\":\"invoices\""), plain);
    }
  }
}
