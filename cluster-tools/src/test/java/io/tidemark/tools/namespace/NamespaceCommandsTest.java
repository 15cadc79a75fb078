package io.tidemark.tools.namespace;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The namespace commands, against fake nodes. */
final class NamespaceCommandsTest {
  private static final String ORDERS =
      """
      {"name":"orders","generation":3,"kind":"sequence","mode":"range","frozen":true,\
      "high_water_mark":"501","description":"","labels":{"team":"a"}}\
      """;
  private static final String UNAVAILABLE =
      """
      {"status":503,"detail":"draining","code":"draining","outcome":"refused","retryable":true}\
      """;

  @Test
  void listFollowsThePagesToTheEnd() {
    String second =
        "{\"namespaces\":[{\"name\":\"default\",\"kind\":\"uuid7\"}],\"next_page_token\":null}";
    try (FakeNode node =
        FakeNode.answering(200, second)
            .first("{\"namespaces\":[" + ORDERS + "],\"next_page_token\":\"a b\"}")) {
      CommandRun finished = run("namespace", "list", "--endpoints", node.url());

      assertEquals(0, finished.exit(), finished.err());
      assertEquals(
          """
          NAME     KIND      MODE   GENERATION  HIGH-WATER MARK  FROZEN  DESCRIPTION  LEFT  RUNS OUT
          orders   sequence  range  3           501              true    -            -     -
          default  uuid7     -      -           -                -       -            -     -
          """,
          finished.out());
      assertEquals(
          List.of(
              "GET /v1/namespaces?limit=1000 application/json",
              "GET /v1/namespaces?limit=1000&page_token=a+b application/json"),
          node.calls());
    }
  }

  @Test
  void deletedNamespacesAreListedAndUndeleted() {
    String page =
        """
        {"namespaces":[{"name":"orders","kind":"sequence","template":"O-{seq}",
         "high_water_mark":"501","changed_at":"2026-01-05T10:00:00Z"}]}
        """;
    try (FakeNode node = FakeNode.answering(200, ORDERS).first(page)) {
      assertEquals(
          """
          NAME    KIND      TEMPLATE  HIGH-WATER MARK  DELETED               DESCRIPTION
          orders  sequence  O-{seq}   501              2026-01-05T10:00:00Z  -
          """,
          run("namespace", "list", "--deleted", "--endpoints", node.url()).out());
      assertEquals(0, run("namespace", "undelete", "orders", "--endpoints", node.url()).exit());
      assertEquals(
          List.of(
              "GET /v1/namespaces?deleted=true&limit=1000 application/json",
              "POST /v1/namespaces/orders/undelete application/json"),
          node.calls());
    }
  }

  @Test
  void theTableBeginsWithTheNearestEndAndPlainOutputStaysInOrder() {
    String page =
        """
        {"namespaces":[
          {"name":"a"},
          {"name":"b","nearest_end":{"severity":"ok","values_left":"900"}},
          {"name":"c","nearest_end":{"severity":"ok","exhausted_at":"2090-01-01T00:00:00.5Z"}},
          {"name":"d","nearest_end":{"severity":"warning","values_left":"7"}},
          {"name":"e","nearest_end":{"severity":"critical","values_left":"0","series":"OSL"}}]}
        """;
    try (FakeNode node = FakeNode.answering(200, page)) {
      CommandRun table = run("namespace", "list", "--endpoints", node.url());
      CommandRun plain = run("namespace", "list", "-o", "plain", "--endpoints", node.url());

      assertEquals(
          List.of("e 0 in OSL exhausted", "d 7 low", "c 2090-01-01T00:00:00Z", "b 900", "a"),
          table
              .out()
              .lines()
              .skip(1)
              .map(line -> line.replaceAll(" +-", "").replaceAll(" +", " "))
              .toList());
      assertEquals("abcde", plain.out().replaceAll("\t.*\n", ""));
    }
  }

  @Test
  void putAndSetSendTheirOptionsInTheQuery() {
    try (FakeNode node = FakeNode.answering(200, ORDERS)) {
      run("namespace", "put", "orders", "--dry-run", "--endpoints", node.url());
      run(
          "namespace",
          "set",
          "orders",
          "retention=1d",
          "--dry-run",
          "--immediate-retention",
          "--endpoints",
          node.url());

      assertEquals(
          List.of(
              "/v1/namespaces/orders?dry_run=true",
              "/v1/namespaces/orders?immediate_retention=true&dry_run=true"),
          node.calls().stream().map(call -> call.split(" ", -1)[1]).toList());
    }
  }

  @Test
  void listReadsEveryKindAndIgnoresWhatALaterReleaseAdds() {
    String page =
        """
        {"namespaces":[
          {"name":"a","generation":2,"kind":"sequence","mode":"later","max":null,"frozen":true,
           "high_water_mark":"7","period":null,"values_left":"3",
           "exhausted_at":"2030-01-01T00:00:00Z","later":{"name":"x","list":[1]}},
          {"name":"b","generation":1,"kind":"snowflake","layout":{"preset":null,"time_bits":41},
           "exhausted_at":"2090-01-01T00:00:00Z","description":"posts","labels":{"team":"x"},
           "frozen":false,"changed_at":null,"high_water_mark":null}]}
        """;
    try (FakeNode node = FakeNode.answering(200, page)) {
      CommandRun finished = run("namespace", "list", "-o", "plain", "--endpoints", node.url());

      assertEquals(
          "a\tsequence\tlater\t2\t7\ttrue\t-\t-\t-\nb\tsnowflake\t-\t1\t-\tfalse\tposts\t-\t-\n",
          finished.out(),
          finished.err());
    }
  }

  @Test
  void listAsJsonIsOneObjectWithAllPages() {
    try (FakeNode node = FakeNode.answering(200, "{\"namespaces\":[{\"name\":\"b\"}]}")) {
      var _ = node.first("{\"namespaces\":[{\"name\":\"a\"}],\"next_page_token\":\"a\"}");
      CommandRun finished = run("namespace", "list", "-o", "json", "--endpoints", node.url());

      assertEquals("{\"namespaces\":[{\"name\":\"a\"},{\"name\":\"b\"}]}\n", finished.out());
    }
  }

  @Test
  void aRefIsFoundAndErased() {
    try (FakeNode node = FakeNode.answering(200, "{\"id\":\"17\"}")) {
      assertTrue(
          run("namespace", "ref", "invoices", "a/b c", "--endpoints", node.url())
              .out()
              .contains("17"));
      run("namespace", "ref", "invoices", "a/b c", "--erase", "--endpoints", node.url());
      assertTrue(node.calls().get(0).startsWith("GET /v1/namespaces/invoices/refs/a%2Fb%20c "));
      assertTrue(node.calls().get(1).startsWith("DELETE /v1/namespaces/invoices/refs/a%2Fb%20c "));
    }
  }

  @Test
  void getPrintsOneFieldPerLineOrTheUnchangedJson() {
    try (FakeNode node = FakeNode.answering(200, ORDERS)) {
      CommandRun finished =
          run("namespace", "get", "orders", "-o", "plain", "--endpoints", node.url());

      assertTrue(finished.out().startsWith("name\torders\ngeneration\t3\n"), finished.out());
      assertTrue(finished.out().contains("description\t-\nlabels\t{\"team\":\"a\"}\n"));
      assertEquals(
          ORDERS + "\n",
          run("namespace", "get", "orders", "-o", "json", "--endpoints", node.url()).out());
      assertEquals("GET /v1/namespaces/orders application/json", node.calls().getFirst());
    }
  }

  @Test
  void putSendsItsFieldsAndPrecondition() {
    try (FakeNode node = FakeNode.answering(201, ORDERS)) {
      String url = node.url();
      assertEquals(
          0,
          run(
                  "namespace",
                  "put",
                  "a/b",
                  "kind=sequence",
                  "max:=null",
                  "template=a=b",
                  "--endpoints",
                  url)
              .exit());
      assertEquals(
          "PUT /v1/namespaces/a%2Fb application/json"
              + " {\"kind\":\"sequence\",\"max\":null,\"template\":\"a=b\"}",
          node.calls().getFirst());
      assertEquals(List.of(), node.conditions());
      var _ = run("namespace", "put", "a", "kind=ulid", "--create-only", "--endpoints", url);
      var _ = run("namespace", "put", "a", "kind=ulid", "--generation", "7", "--endpoints", url);
      assertEquals(List.of("If-None-Match: *", "If-Match: \"7\""), node.conditions());
    }
  }

  @Test
  void invalidFieldsAreReportedWithoutARequest() {
    try (FakeNode node = FakeNode.answering(201, ORDERS)) {
      for (String[] wrong :
          new String[][] {
            {"put", "a", "kind"},
            {"put", "a", "=x"},
            {"put", "a", "max:={"},
            {"put", "a", "kind=ulid", "kind=uuid7"},
            {"put", "a", "kind=ulid", "--create-only", "--generation", "1"},
            {"raise", "a", "many"},
            {"delete", "a"}
          }) {
        String[] arguments = new String[wrong.length + 3];
        arguments[0] = "namespace";
        System.arraycopy(wrong, 0, arguments, 1, wrong.length);
        arguments[wrong.length + 1] = "--endpoints";
        arguments[wrong.length + 2] = node.url();

        CommandRun finished = run(arguments);

        assertEquals(2, finished.exit(), () -> String.join(" ", wrong) + ": " + finished.err());
      }
      assertEquals(List.of(), node.calls());
    }
  }

  @Test
  void deleteAndRaiseAreNotRetried() {
    try (FakeNode hangingUp = FakeNode.hangingUp();
        FakeNode well = FakeNode.answering(200, ORDERS)) {
      String endpoints = hangingUp.url() + "," + well.url();
      assertEquals(7, run("namespace", "delete", "a", "--yes", "--endpoints", endpoints).exit());
      assertEquals(7, run("namespace", "raise", "a", "500", "--endpoints", endpoints).exit());
      assertEquals(
          List.of(
              "DELETE /v1/namespaces/a application/json",
              "POST /v1/namespaces/a/raise application/json {\"to\":\"500\"}"),
          hangingUp.calls());
      assertEquals(List.of(), well.calls());
    }
  }

  @Test
  void aRefusedChangeFailsOverToTheNextNode() {
    try (FakeNode draining = FakeNode.answering(503, UNAVAILABLE);
        FakeNode well = FakeNode.answering(200, ORDERS)) {
      CommandRun finished =
          run("namespace", "raise", "a", "5", "--endpoints", draining.url() + "," + well.url());

      assertEquals(0, finished.exit(), finished.err());
      assertEquals(1, well.calls().size());
    }
  }

  @Test
  void setSendsOnlyTheGivenFields() {
    try (FakeNode node = FakeNode.answering(200, ORDERS)) {
      CommandRun finished =
          run(
              "namespace",
              "set",
              "a/b",
              "description=of 2027",
              "max:=null",
              "--generation",
              "7",
              "--endpoints",
              node.url());
      assertEquals(0, finished.exit(), finished.err());
      assertEquals(
          List.of(
              "PATCH /v1/namespaces/a%2Fb application/json"
                  + " {\"description\":\"of 2027\",\"max\":null}"),
          node.calls());
      assertEquals(List.of("If-Match: \"7\""), node.conditions());
      assertEquals(2, run("namespace", "set", "a", "--endpoints", node.url()).exit());
      assertEquals(1, node.calls().size(), "missing fields are reported without a request");
    }
  }

  /** Returns the URL of a closed port. */
  private static String formerUrl() {
    try (FakeNode gone = FakeNode.answering(200, ORDERS)) {
      return gone.url();
    }
  }

  @Test
  void setFailsOverOnlyIfItHadNoEffect() {
    try (FakeNode hangingUp = FakeNode.hangingUp();
        FakeNode draining = FakeNode.answering(503, UNAVAILABLE);
        FakeNode well = FakeNode.answering(200, ORDERS)) {
      String nowhere = formerUrl();
      String found = nowhere + "," + draining.url() + "," + well.url();
      CommandRun finished = run("namespace", "set", "a", "max=5", "--endpoints", found);
      assertEquals(0, finished.exit(), finished.err());
      assertEquals(1, well.calls().size());

      String lost = hangingUp.url() + "," + well.url();
      assertEquals(7, run("namespace", "set", "a", "max=5", "--endpoints", lost).exit());
      assertEquals(1, well.calls().size());
      assertEquals(3, run("namespace", "set", "a", "max=5", "--endpoints", nowhere).exit());
    }
  }

  @Test
  void putSendsNeverIssued() {
    try (FakeNode node = FakeNode.answering(201, ORDERS)) {
      var _ =
          run(
              "namespace",
              "put",
              "a",
              "kind=sequence",
              "--never-issued",
              "--endpoints",
              node.url());
      assertEquals(
          "PUT /v1/namespaces/a application/json {\"kind\":\"sequence\",\"never_issued\":true}",
          node.calls().getFirst());
    }
  }

  @Test
  void listSendsTheSearchText() {
    try (FakeNode node = FakeNode.answering(200, "{\"namespaces\":[]}")) {
      CommandRun.run("namespace", "list", "--search", "a&b", "--endpoints", node.url());

      assertTrue(
          node.calls().getFirst().contains("/v1/namespaces?search=a%26b&limit="),
          node.calls()::toString);
    }
  }
}
