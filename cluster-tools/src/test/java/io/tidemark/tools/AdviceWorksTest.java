package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.CommandHints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Provokes findings, warnings and errors on one real node, runs the commands that they advise, and
 * checks that the complaint is gone. Most tests act as root on another tenant, so that a command
 * fails if it omits the tenant.
 *
 * <p>New advice in the server fails the last test, until a test follows it or {@code
 * advice-not-run.txt} says why none can.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class AdviceWorksTest {

  private static final Path NOT_RUN = Path.of("src/test/resources/advice-not-run.txt");
  private static final String SHOP = " --tenant shop";

  @TempDir private static Path directory;
  private static AdvisedNode node;

  @BeforeAll
  static void startAndEnableAccessAsAdvised() throws IOException {
    node = new AdvisedNode(directory);
    node.awaitServing();
    node.useKeyFrom(node.follow(awaitFinding("Access control is not enforced")));
    awaitNoFinding("Access control");
    node.ok("tenant put shop");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static List<JsonNode> about(List<JsonNode> findings, String text) {
    return findings.stream()
        .filter(each -> each.path("message").asString().contains(text))
        .toList();
  }

  private static JsonNode awaitFinding(String text) {
    return about(node.awaitFindings(found -> !about(found, text).isEmpty()), text).getFirst();
  }

  private static void awaitNoFinding(String text) {
    node.awaitFindings(found -> about(found, text).isEmpty());
  }

  /** Creates a sequence of the shop, and returns the warnings. */
  private static String sequence(String name, String fields) {
    return node.ok("namespace put %s kind=sequence %s%s".formatted(name, fields, SHOP)).err();
  }

  private static String generate(String name, String options) {
    return node.ok("generate --namespace %s %s%s".formatted(name, options, SHOP)).out().strip();
  }

  private static void nearlyFull(String name, String fields) {
    sequence(name, "mode=monotonic " + fields);
    generate(name, "--count 95");
  }

  /**
   * Some of these findings share a scan that is reused for seconds, so all are provoked at once.
   */
  @Test
  @Order(1)
  void findingsAboutNamespacesKeysAndQuotasGoAway() throws IOException {
    nearlyFull("by-max", "max=99");
    nearlyFull("by-width", "\"template=Joe's {seq:2}\"");
    nearlyFull("by-length", "template=L{seq} max_length=3");
    nearlyFull("by-all", "template=A{seq:2} max=99 max_length=3");
    sequence("same-text", "mode=monotonic template=S{series}{seq:2} series_counter=shared");
    generate("same-text", "--count 95 --series a");
    nearlyFull("opaque", "template=O{opaque:2}");
    sequence("empty", "mode=monotonic template=E{seq:1}");
    generate("empty", "--count 9");
    for (int i = 0; i < 10; i++) {
      sequence("full-" + i, "mode=monotonic max=1");
      generate("full-" + i, "");
    }
    sequence("new-year", "mode=gapless template=N{date:YYYYMMdd}-{seq:4}");
    sequence("old-year", "mode=gapless template=Y{date:YYYYMMdd}-{seq:4}");
    generate("old-year", "--ref 1");
    sequence("kept", "mode=gapless template=K{seq} retention=10y");
    generate("kept", "--ref 1");
    node.ok("namespace set kept retention=2y" + SHOP);
    node.ok("key create --role issuer --expires-in 3d" + SHOP);
    node.ok("tenant put busy --ids-per-day 100");
    node.ok("generate --count 95 --tenant busy");
    JsonNode quota = awaitFinding("Tenant busy has used");
    Map<String, JsonNode> found =
        about(node.awaitFindings(_ -> true), "Namespace ").stream()
            .collect(Collectors.toMap(each -> each.path("namespace").asString(), each -> each));

    Path monitor = directory.resolve("monitor.key");
    node.ok("key create --role monitor --save " + monitor);
    JsonNode monitored =
        ApiJson.MAPPER
            .readTree(node.run(monitor, "cluster findings -o json").out())
            .path("findings");
    JsonNode counted =
        about(monitored.valueStream().toList(), "1 more namespace is out").getFirst();
    assertTrue(node.outputOf(counted).contains("Namespace empty"));
    for (int i = 0; i < 10; i++) {
      node.ok("namespace delete full-%d --yes%s".formatted(i, SHOP));
    }
    node.follow(found.get("by-max"), "NEW_MAX", "9999");
    node.follow(found.get("by-width"));
    node.follow(found.get("by-length"), "NEW_MAX_LENGTH", "6");
    node.follow(found.get("by-all"), "NEW_MAX_LENGTH", "6", "NEW_MAX", "9999");
    node.follow(found.get("same-text"), "NEW_TEMPLATE", "T{series}-{seq:4}");
    node.follow(found.get("empty"));
    node.follow(found.get("new-year"));
    node.follow(found.get("old-year"), "NEW_TEMPLATE", "Z{date:yyyyMMdd}-{seq:4}");
    node.follow(found.get("kept"));
    assertFalse(found.get("opaque").has("command"), "no rule helps");
    node.ok("namespace delete opaque --yes" + SHOP);
    String keys = node.follow(awaitFinding("An API key"), "list", "list -o plain").out();
    node.ok("key revoke %s --yes%s".formatted(keys.split("\t", 2)[0], SHOP));
    assertTrue(node.follow(quota).out().contains("100"));
    node.follow(quota.path("advice").asString(), "put", "put busy --ids-per-day 1000");

    List.of("Namespace ", "An API key", "Tenant busy").forEach(AdviceWorksTest::awaitNoFinding);
    assertEquals("Joe's 96", generate("by-width", ""));
    assertEquals("E10", generate("empty", ""));
  }

  @Test
  void aFullLimitIsRaised() {
    sequence("limited", "mode=gapless template=LIM{seq}");
    generate("limited", "--ref 1");
    node.ok("cluster limits set --documents 1");

    node.follow(awaitFinding("limit of documents"), "NEW_LIMIT", "1000000");
    awaitNoFinding("limit of documents");

    node.ok("cluster limits set --documents 1");
    node.followError(
        "generate --namespace limited --ref 2" + SHOP, "set", "set --documents 1000000");
  }

  @Test
  void aDrainedNodeServesAgain() {
    node.ok("node drain n1 --yes");

    node.follow(awaitFinding("n1 is drained"));

    awaitNoFinding("n1 is drained");
    node.ok("generate");
  }

  @Test
  void theArchiveIsEnabled() {
    node.follow(awaitFinding("The archive is configured but off"));
    awaitNoFinding("The archive is configured but off");
    node.ok("archive disable");

    node.followError("archive set-mode async");
  }

  @Test
  void changesOfARuleAreTakenBack() {
    sequence("books", "mode=gapless template=B{seq} closed_through=2020-12-31");
    generate("books", "--ref 1");
    String get = "namespace get books" + SHOP;

    node.follow(node.ok("namespace set books retention=2y" + SHOP).err());
    node.follow(node.ok("namespace set books closed_through=2019-12-31" + SHOP).err());

    assertFalse(node.json(get).has("former_retention"));
    assertEquals("2020-12-31", node.json(get).path("closed_through").asString());
  }

  @Test
  void anotherSystemsNumbersAreContinued() {
    String yearly = "mode=gapless reset=yearly late=366d template=M{date:yyyy}-{seq}";
    String warning = sequence("moved", yearly);
    String oldest = warning.replaceFirst("(?s).*back to ([0-9]+).*", "$1");
    node.follow(warning, "LAST_ID", "M" + oldest + "-7");
    assertEquals("", sequence("moved", yearly));

    sequence("counter", "mode=monotonic");
    node.follow(node.error("namespace resume counter --after 20 --yes" + SHOP), "ID", "20");
    assertEquals("21", generate("counter", ""));
  }

  @Test
  void aFrozenRuleIsReplacedByANewNamespace() throws IOException {
    sequence("frozen", "mode=monotonic");
    generate("frozen", "");
    sequence("successor", "mode=monotonic step=2");

    node.follow(node.error("namespace set frozen step=2" + SHOP), "NAME", "successor", "ID", "1");
    assertEquals("3", generate("successor", ""));

    Path file = Files.writeString(directory.resolve("old.csv"), "id,ref\n40,a\n");
    node.follow(node.error("documents import frozen " + file + SHOP), "ID", "40");
    assertEquals("41", generate("frozen", ""));
  }

  @Test
  void whatIsMissingIsCreated() {
    node.followError("generate --namespace missing" + SHOP, "KIND", "ulid");
    node.followError("generate --namespace default --ref 1" + SHOP);
    node.followError(
        "namespace set absent description=x" + SHOP, "put", "put absent kind=ulid" + SHOP);
    node.follow(
        node.error("namespace put missing description=x" + SHOP),
        "set",
        "set missing description=x" + SHOP);
    node.ok("namespace put unused kind=sequence" + SHOP);
    node.follow(
        node.error("namespace set unused kind=ulid" + SHOP), "put", "put unused kind=ulid" + SHOP);
    assertEquals("ulid", node.json("namespace get unused" + SHOP).path("kind").asString());

    node.ok("tx reserve --id payment" + SHOP);
    String url = "http://127.0.0.1:1/undo"; // Never called, because the transaction commits.
    node.followError("saga add payment " + url + SHOP, "NAME", "payments", "URL", url);
    node.ok("tx commit payment" + SHOP);
  }

  @Test
  void aSharedAttemptIsVoidedOnlyByForce() {
    node.ok("tx reserve --id twice" + SHOP);
    node.ok("tx reserve --id twice" + SHOP);
    assertTrue(node.error("tx void twice" + SHOP).contains("add --force"));
    assertEquals("open", node.json("tx show twice" + SHOP).path("state").asString());

    node.ok("tx void twice --force" + SHOP);
    assertTrue(node.error("tx reserve --id twice" + SHOP).contains("use another --id"));
  }

  @Test
  void documentsAreFoundCancelledAndExplained() throws IOException {
    sequence("parcels", "mode=gapless template=P{series}-{seq}");
    node.ok("tx reserve parcels:east=2 --id both" + SHOP);
    node.ok("tx commit both" + SHOP);

    assertTrue(node.follow(node.error("gaps parcels --series west" + SHOP)).out().contains("east"));
    node.follow(node.error("documents cancel parcels --id Peast-1" + SHOP));
    assertEquals("cancelled", node.json("tx show both" + SHOP).path("state").asString());

    sequence("imported", "mode=gapless template=I{seq}");
    Path file = Files.writeString(directory.resolve("gap.csv"), "id,ref\nI1,a\nI3,b\n");
    node.run("documents import imported " + file + SHOP);
    String report = node.run("gaps imported" + SHOP).out();
    node.follow(report, "FIRST LAST", "I2 I2", "TEXT", "test");
    assertFalse(node.ok("gaps imported" + SHOP).out().contains("unexplained"));
  }

  @Test
  void aDeletedTenantComesBackWithEveryKindOfRule() {
    Map<String, String> rules =
        Map.of(
            "users", "kind=typeid prefix=",
            "tweets", "kind=snowflake layout:='{\"preset\":\"twitter\"}' workers=512-1023",
            "tokens", "kind=uuid7 description=\"it's ours\" labels:='{\"team\":\"\"}'",
            "invoices",
                "kind=sequence mode=gapless reset=yearly zone=Europe/Berlin chronological:=true"
                    + " 'template={series} {date:yyyy}/{seq:4}' allowed_series=A,B max_length=20"
                    + " retention=10y closed_through=2020-12-31");
    node.ok("tenant put gone");
    rules.forEach(
        (name, rule) -> node.ok("namespace put %s %s --tenant gone".formatted(name, rule)));
    String invoice = "generate --namespace invoices --series A --ref 1 --tenant gone";
    String id = node.ok(invoice).out();
    rules.keySet().forEach(name -> node.ok("namespace delete " + name + " --yes --tenant gone"));
    node.ok("tenant delete gone --yes");

    String commands = node.follow(node.error("tenant put gone"), "gone", "gone -o plain").out();
    commands.lines().forEach(line -> node.ok(line.substring("tidemark ".length())));

    rules.forEach((name, rule) ->
        assertFalse(
            node.json("namespace put %s %s --tenant gone".formatted(name, rule)).has("previous"),
            name));
    assertEquals(id, node.ok(invoice).out());
  }

  @Test
  void aPlanSaysHowToBringBackADeletedTenant() throws IOException {
    node.ok("tenant put planned");
    node.ok("namespace put a kind=ulid --tenant planned");
    node.ok("namespace delete a --yes --tenant planned");
    node.ok("tenant delete planned --yes");
    String apply =
        "definitions apply --dry-run "
            + Files.writeString(directory.resolve("ids.yaml"), "tenants: {planned: {}}");

    node.follow(
        node.ok(apply)
            .out()
            .lines()
            .filter(line -> line.contains("undelete"))
            .findFirst()
            .orElseThrow());

    node.ok(apply + " --exit-code");
  }

  @Test
  void aDeletedNamespaceComesBack() {
    sequence("previewed", "template=P{seq}");
    node.ok("namespace delete previewed --yes" + SHOP);
    JsonNode preview = node.json("namespace preview previewed kind=sequence" + SHOP);
    node.follow(preview.at("/warnings/0").asString());
    assertEquals("P1", generate("previewed", ""));

    sequence("requested", "template=Q{seq}");
    node.ok("namespace delete requested --yes" + SHOP);
    node.follow(node.error("generate --namespace requested" + SHOP));
    assertEquals("Q1", generate("requested", ""));

    node.ok("namespace delete requested --yes" + SHOP);
    node.follow(node.error("namespace put requested kind=ulid" + SHOP));
    assertTrue(generate("requested", "").startsWith("Q"));
  }

  @Test
  void anAdministratorDoesWhatARedisClientMayNot() throws IOException {
    node.ok("tenant put cache");
    String key = AdvisedNode.keyFrom(node.ok("key create --role issuer --tenant cache"));
    String reader = AdvisedNode.keyFrom(node.ok("key create --role reader --tenant cache"));

    node.follow(node.redis(key, "INCR visits"));
    assertEquals(":1", node.redis(key, "INCR visits"));
    node.follow(node.redis(key, "SET visits 500"));
    assertEquals(":501", node.redis(key, "INCR visits"));
    assertTrue(
        node.follow(node.redis(key, "KEYS *"), "list", "list --tenant cache")
            .out()
            .contains("visits"));
    node.follow(node.redis(key, "DEL visits"), "NAME", "visits --yes --tenant cache");
    node.error("namespace get visits --tenant cache");

    node.ok("namespace put ranges kind=sequence start=70 --tenant cache");
    String unknown = CommandHints.forCommands(node.redis(reader, "GET ranges"));
    assertTrue(node.follow(unknown, "ranges", "ranges --tenant cache").out().contains("70"));
  }

  @Test
  void warningsAreOnStandardErrorWhereScriptsSeeThem() {
    sequence("warned", "mode=monotonic");
    for (String line :
        List.of(
            "generate --namespace warned --ref order-undefined",
            "generate --namespace warned --key order-undefined",
            "tx reserve --id order-undefined",
            "namespace raise warned 50",
            "namespace set warned max=10")) {
      assertTrue(node.ok(line + SHOP).err().startsWith("warning: "), line);
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void allOtherAdviceOfTheServerIsListedWithAReason() throws IOException {
    List<String> listed =
        Files.readAllLines(NOT_RUN).stream()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .sorted()
            .toList();
    List<String> notRun =
        SourceAdvice.in(SourceAdvice.SERVER_MODULES).stream()
            .filter(advice -> !node.hasFollowed(advice))
            .map(SourceAdvice::label)
            .sorted()
            .toList();

    assertEquals(List.of(), without(notRun, listed), "follow these in a test, or list them");
    assertEquals(List.of(), without(listed, notRun), "remove these from " + NOT_RUN);
  }

  private static List<String> without(List<String> lines, List<String> others) {
    List<String> rest = new ArrayList<>(lines);
    others.forEach(rest::remove);
    return rest;
  }
}
