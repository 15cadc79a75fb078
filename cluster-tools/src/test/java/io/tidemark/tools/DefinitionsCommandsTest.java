package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.definitions.DefinitionsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code tidemark definitions} against a real node. Each test has its own tenants. */
@Tag("slow")
final class DefinitionsCommandsTest {
  /** A token issuer of a tenant, with a subject. Its key is the example of RFC 7517. */
  private static final String ISSUER =
      """
        %s:
          tenant: %s
          issuer: https://%2$s.example.com
          audience: tidemark
          algorithms:
            - ES256
          subjects:
            - %s
          jwks:
            keys:
              - crv: P-256
                kty: EC
                x: MKBCTNIcKUSDii11ySs3526iDZ8AiTo7Tu6KPAqv7D4
                y: 4Etl6SRW2YiLUrN5vfvVHuhp7x8PxltmWWlbbM4IFyM
          grants:
            - role: issuer
      """;

  @TempDir private static Path directory;
  private static AdvisedNode node;
  private static String rootKey;
  private static Path root;
  private static Path reader;
  private static Path writer;

  @BeforeAll
  static void startNode() throws Exception {
    node = new AdvisedNode(directory);
    node.awaitServing();
    Awaitility.await().until(() -> node.run("definitions export").exit() == 0);
    assertEquals("tenants: {}\n", node.ok("definitions export").out());
    DefinitionsFile.read(file("tenants: {default: {namespaces: {keyless: {kind: ulid}}}}"))
        .applyTo(new ApiClient(List.of(Endpoint.parse(node.endpoint()))));
    node.ok("generate --namespace keyless");

    CommandRun enabled = node.ok("access enable");
    node.useKeyFrom(enabled);
    rootKey = AdvisedNode.keyFrom(enabled);
    root = file(rootKey);
    reader = file(AdvisedNode.keyFrom(node.ok("key create --role config-reader")));
    writer = file(AdvisedNode.keyFrom(node.ok("key create --role config-writer")));
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @Test
  void anExportIsTheFileThatWasAppliedWithoutRedisKeys() throws IOException {
    String yaml =
        """
        tenants:
          every:
            limits:
              ids_per_day: 1000000
              namespaces: 20
            namespaces:
              baidu:
                kind: snowflake
                layout:
                  preset: baidu
                  epoch: 2026-01-01T00:00:00Z
              chat:
                kind: sequence
                mode: monotonic
                series_counter: unprinted
              flakes:
                kind: snowflake
                layout:
                  epoch: 2025-01-01T00:00:00Z
                workers: 512-1023
              invoices:
                kind: sequence
                mode: gapless
                max: '9007199254740993'
                template: '{series}-{date:yyyy}-{seq:6}'
                reset: yearly
                zone: Europe/Berlin
                late: 31d
                chronological: true
                allowed_series:
                  - '01'
                max_length: 30
                retention: 10y
                description: 'Büro: #1'
                labels:
                  team: 'true'
              legacy:
                kind: sequence
                description: Redis key of the old shop
              legacy-0123456789abcdef:
                kind: sequence
                mode: gapless
                description: Redis key of the old books
              orders:
                kind: sequence
                start: 1000
                range_size_min: 10
              tweets:
                kind: snowflake
                layout:
                  preset: twitter
              users:
                kind: typeid
                prefix: ''
              uuids:
                kind: uuid7
                rendering: base58
        token_issuers:
        """
            + ISSUER.formatted("every", "every", "ann");
    expect(0, apply(root, yaml, "--yes"), "Applied 12 changes.");
    String counter = AdvisedNode.keyFrom(node.ok("key create --tenant every --role counter"));
    assertEquals(":1", node.redis(counter, "INCR Visits:today"));
    assertEquals(":1", node.redis(counter, "INCR {a}$b"));
    assertEquals(":1", node.redis(counter, "HINCRBY {a}$c field 1"));

    assertEquals(yaml, node.run(reader, "definitions export --tenant every").out());
    assertEquals(
        "No changes: 12 unchanged.\n", apply(reader, yaml, "--tenant every --dry-run").out());
    // Only the server knows that these spellings mean the same.
    String respelled =
        yaml.replace("10y", "3653d")
            .replace("start: 1000", "start: '1000'\n        step: 1")
            .replace("1000000", "'1000000'")
            .replace("- role: issuer", "- {role: issuer, namespaces: ['*']}");
    expect(0, apply(reader, respelled, "--dry-run --exit-code"), "No changes: 12 unchanged.");
    expect(0, apply(writer, respelled, ""), "No changes");
    expect(0, apply(writer, node.ok("definitions export -o json").out(), ""), "No changes");
  }

  @Test
  void aPlanShowsDriftAndMarksWhatNeedsAConfirmation() throws IOException {
    String yaml =
        """
        tenants:
          drift:
            namespaces:
              books: {kind: sequence, mode: gapless}
              gone: {kind: sequence}
              orders: {kind: sequence, description: a}
        """;
    expect(0, apply(writer, yaml, ""), "Plan: 4 to create, 0 to change, 0 unchanged.");
    node.ok("tenant put drift --ids-per-day 500");
    node.ok("namespace set orders max=99 description=b --tenant drift");
    node.ok("namespace set books closed_through=2020-12-31 --tenant drift");
    node.ok("namespace delete gone --yes --tenant drift");
    node.ok("namespace put extra kind=ulid --tenant drift");
    yaml += "      flakes: {kind: snowflake}\n";

    CommandRun planned = apply(reader, yaml, "--tenant drift --dry-run --exit-code");
    assertEquals(8, planned.exit());
    assertEquals(
        """
        ~ update tenant drift
        -     limits.ids_per_day: 500
        !     removes a safeguard: limits.ids_per_day was 500, and now there is no limit

        + revive namespace drift/gone
        !     removes a safeguard: this namespace was deleted; it returns with its counters and \
        documents, and issues IDs again

        ~ update namespace drift/orders
        -     description: b
        +     description: a
        -     max: 99
        !     removes a safeguard: max was 99, and now the numbers go on above it

        + create namespace drift/flakes
        +     kind: snowflake
        !     can't be undone: this name keeps the kind snowflake and the format of its IDs, even \
        after a deletion

        ? namespace drift/extra is not in the file, and stays

        Plan: 1 to create, 3 to change, 1 unchanged; 4 to confirm, marked with !.
        """,
        planned.out());
    expect(0, apply(reader, yaml, "--dry-run -o json"), "\"action\":\"revive\"");
    expectNoChange(4, reader, yaml, "--yes", "needs a key with the role config-writer");
    expectNoChange(2, writer, yaml, "", "give --yes");

    expect(0, apply(writer, yaml, "--yes"), "Applied 4 changes.");
    expect(0, apply(reader, yaml, "--dry-run --exit-code"), "No changes");
    expect(0, node.ok("definitions export --tenant drift"), "2020-12-31", "extra:");
  }

  @Test
  void aShorterRetentionAndAReopeningAreMarked() throws IOException {
    String rule = "tenants: {final: {namespaces: {a: {kind: sequence, mode: gapless, %s}}}}";
    String first = rule.formatted("template: 'A-{seq:2}', closed_through: 2020-12-31");
    expect(0, apply(writer, first, ""));
    node.ok("generate --namespace a --ref r --tenant final");
    String second =
        rule.formatted("template: 'A-{seq:4}', closed_through: 2019-12-31, retention: 2y");
    expect(
        0,
        apply(reader, second, "--dry-run"),
        "can't be undone: from 20",
        "removes a safeguard: this reopens books");
    expectNoChange(6, writer, rule.formatted("step: 2"), "--yes", ":1: namespace final/a: ");
  }

  @Test
  void everyMistakeGetsItsLineAndNothingChanges() throws IOException {
    expectNoChange(
        1,
        root,
        """
        tenants:
          faulty:
            namespaces:
              fine:
                kind: sequence
              a:
                kind: sequence
                tempalte: x
                reset: sometimes
              b:
                kind: sequence
                never_issued: true
              c:
                kind: sequence
                template: {seq}
                frozen: true
          small:
            limits:
              namespaces: 1
            namespaces: {a: {kind: ulid}, b: {kind: ulid}}
          stated:
            state: suspended
        token_issuers:
        """
            + ISSUER.formatted("first", "faulty", "ann")
            + ISSUER.formatted("second", "faulty", "ann")
            + ISSUER.formatted("third", "nowhere", "ann"),
        "--yes",
        ":8: namespace faulty/a: tempalte is not a known field",
        ":9: namespace faulty/a: reset must be one of",
        ":12: namespace faulty/b: never_issued ",
        ":15: namespace faulty/c: template must be a string, not an object; put it in quotes",
        ":16: namespace faulty/c: frozen ",
        ":19: tenant small: limits.namespaces allows 1 namespaces, but the tenant would have 2",
        ":22: tenant stated: state is not a known field",
        ":40: token issuer second: the subjects of second overlap with those of first",
        ":56: token issuer third: tenant nowhere does not exist");
  }

  @Test
  void aLimitCanBeRaisedForTheNamespacesOfTheSameFile() throws IOException {
    String yaml = "tenants: {grown: {limits: {namespaces: %d}, namespaces: {%s}}}";
    String three = "a: {kind: sequence}, b: {kind: sequence}, c: {kind: sequence}";
    expect(0, apply(writer, yaml.formatted(1, "a: {kind: sequence}"), ""));
    expectNoChange(1, writer, yaml.formatted(2, three), "", "would have 3");
    expect(0, apply(writer, yaml.formatted(3, three), ""), "Applied 3 changes.");
  }

  @Test
  void theNameOfADeletedTenantIsMarkedAndStartsEmpty() throws IOException {
    String yaml = "tenants: {reused: {namespaces: {a: {kind: %s}}}}";
    expect(0, apply(writer, yaml.formatted("ulid"), "--yes"));
    node.ok("namespace delete a --yes --tenant reused");
    node.ok("tenant delete reused --yes");
    expect(
        0,
        apply(root, yaml.formatted("sequence"), "--yes"),
        "can't be undone: this erases what the deleted tenant",
        "+ create namespace reused/a");
  }

  @Test
  void onlyAChangedTokenIssuerNeedsARootKey() throws IOException {
    String issuers = "token_issuers:\n" + ISSUER.formatted("sso", "sso", "ann");
    String yaml = "tenants: {sso: {}}\n" + issuers;
    expect(0, apply(reader, yaml, "--dry-run"), "applying this needs a root key");
    expectNoChange(4, writer, yaml, "--yes", "token issuer sso needs a key with the role root");
    expect(0, apply(root, yaml, ""), "Applied 2 changes.");
    yaml = "tenants: {sso: {limits: {ids_per_second: 5}}}\n" + issuers;
    expect(0, apply(writer, yaml, ""), "Applied 1 change.");

    expect(0, apply(root, yaml.replace("- ann", "- '*'"), "--dry-run"), "any subject is accepted");
    expect(0, apply(root, yaml.replace("- ann", "- ann*"), "--yes"), "safeguard: the pattern ann*");
    expect(0, apply(root, yaml.replace("- ann", "- anna*"), ""), "Applied 1 change.");

    String open = yaml.replace("    subjects:\n      - ann\n", "");
    expect(0, apply(root, open, "--yes"), "removes a safeguard: subjects were restricted");
    assertFalse(node.ok("definitions export --tenant sso").out().contains("subjects"));
  }

  @Test
  void anApplyThatIsInterruptedAtAnyStepFinishesWhenItIsRepeated() throws IOException {
    for (int step = 0; step < 4; step++) {
      for (boolean arrives : List.of(false, true)) {
        String tenant = "cut-" + step + "-" + arrives;
        String yaml =
            """
            tenants:
              %s:
                namespaces:
                  a:
                    kind: sequence
                  b:
                    kind: snowflake
            token_issuers:
            """
                    .formatted(tenant)
                + ISSUER.formatted(tenant, tenant, "ann");
        CommandRun cut =
            applyThrough(
                step,
                send -> {
                  if (arrives) {
                    send.run();
                  }
                  return false;
                },
                yaml);
        expect(7, cut, "of 4 changes; run the command again");
        int left = 4 - step - (arrives ? 1 : 0);
        expect(0, apply(root, yaml, "--yes"), left == 0 ? "No changes" : "Applied " + left);
        assertEquals(yaml, node.ok("definitions export --tenant " + tenant).out());
      }
    }
  }

  @Test
  void anEditAfterThePlanIsNotOverwritten() throws IOException {
    String yaml =
        "tenants: {raced: {limits: {ids_per_day: %d}, namespaces: {a: {kind: sequence, max:"
            + " %1$d}}}}";
    expect(0, apply(writer, yaml.formatted(1), ""));
    List<String> edits =
        List.of("tenant put raced --ids-per-day 7", "namespace set a max=7 --tenant raced");
    for (int step = 0; step < edits.size(); step++) {
      String edit = edits.get(step);
      CommandRun raced = applyThrough(step, _ -> node.ok(edit).exit() == 0, yaml.formatted(2));
      expect(6, raced, "was changed by someone else");
      expect(0, node.ok("definitions export --tenant raced"), ": 7\n");
    }
  }

  @Test
  void anExportHasAllPages() throws IOException {
    String yaml =
        IntStream.range(1_000, 1_510)
            .mapToObj("      n%d:\n        kind: sequence\n"::formatted)
            .collect(Collectors.joining("", "tenants:\n  many:\n    namespaces:\n", ""));
    expect(0, apply(writer, yaml, ""));
    assertIterableEquals(
        yaml.lines().toList(), node.ok("definitions export --tenant many").out().lines().toList());
  }

  @Test
  void theBodyOfAGetCanBePutAndAnAssumptionNeedsADryRun() throws IOException {
    String yaml =
        "tenants: {echo: {limits: {ids_per_day: 5}}}\ntoken_issuers:\n"
            + ISSUER.formatted("echo", "echo", "ann");
    expect(0, apply(root, yaml, ""));
    for (String path : List.of("/v1/tenants/echo", "/v1/token-issuers/echo")) {
      String body = call(ApiCall.get(path)).text();
      JsonNode tried =
          call(ApiCall.rawMutation("PUT", path + "?dry_run=true", body)).as(JsonNode.class);
      assertEquals("none", tried.at("/plan/action").asString(), tried::toString);
      assertEquals(200, call(ApiCall.rawMutation("PUT", path, body)).status());
      assertEquals(422, call(ApiCall.rawMutation("PUT", path + "2", body)).status());
    }
    String assuming = "/v1/namespaces/a?planned_tenant=unborn";
    assertEquals(422, call(ApiCall.rawMutation("PUT", assuming, "{}")).status());
    assertEquals(201, call(ApiCall.rawMutation("PUT", assuming + "&dry_run=true", "{}")).status());
    assertNotEquals(0, node.run("tenant get unborn").exit());

    String admin = AdvisedNode.keyFrom(node.ok("key create --role admin"));
    assertEquals(
        403, call(admin, ApiCall.rawMutation("PUT", assuming + "&dry_run=true", "{}")).status());
    expect(4, node.run(file(admin), "definitions export"), "config");
  }

  private static ApiResult.Response call(ApiCall call) {
    return call(rootKey, call);
  }

  private static ApiResult.Response call(String key, ApiCall call) {
    return (ApiResult.Response)
        new ApiClient(List.of(Endpoint.parse(node.endpoint()).withApiKey(key))).call(call);
  }

  private static CommandRun apply(Path key, String yaml, String options) throws IOException {
    return node.run(key, "definitions apply " + file(yaml) + " " + options);
  }

  private static CommandRun applyThrough(
      int write, InterruptingRelay.Interference interference, String yaml) throws IOException {
    try (var relay = new InterruptingRelay(node.endpoint(), write, interference)) {
      return CommandRun.run(
          "definitions",
          "apply",
          file(yaml).toString(),
          "--yes",
          "--endpoints=" + relay.endpoint(),
          "--api-key-file=" + root);
    }
  }

  private static void expectNoChange(
      int exit, Path key, String yaml, String options, String... texts) throws IOException {
    String before = node.ok("definitions export").out();
    expect(exit, apply(key, yaml, options), texts);
    assertEquals(before, node.ok("definitions export").out());
  }

  private static void expect(int exit, CommandRun run, String... texts) {
    assertEquals(exit, run.exit(), run::toString);
    for (String text : texts) {
      assertTrue((run.out() + run.err()).contains(text), () -> text + " is not in " + run);
    }
  }

  private static Path file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "ids", ".yaml"), text);
  }
}
