package io.tidemark.tools.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.config.NodeUri;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.node.ObjectNode;

final class KubernetesCommandsTest {
  private static final String DOMAIN = "tm-peers";
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  /** The first endpoint has lost its volume, which must not hold up the operator. */
  private static final Endpoint EMPTY_VOTER = Endpoint.parse("http://127.0.0.1:1");

  @TempDir Path directory;
  private FakeApiServer kubernetes;
  private Release release;
  private Preparation preparation;
  private String clusterId = "first";
  private int keysCreated;
  private boolean secondIsReady = true;

  @BeforeEach
  void start() throws IOException {
    kubernetes = new FakeApiServer(directory);
    release = kubernetes.release();
    preparation = new Preparation(release, Duration.ZERO, _ -> {});
  }

  @AfterEach
  void stop() {
    kubernetes.close();
  }

  private void prepare(int voters) throws Exception {
    preparation.record(voters, DOMAIN, "");
    preparation.masterKey();
    preparation.rootKey();
    certificates(0).create();
    certificates(0).renew();
    preparation.scale(voters);
  }

  private Certificates certificates(int day) {
    return new Certificates(release, NOW.plus(Duration.ofDays(day)), _ -> {});
  }

  private Operator operator(Predicate<String> step) {
    return new Operator(
        release,
        DOMAIN,
        () -> List.of(EMPTY_VOTER, Endpoint.parse("http://127.0.0.1:2")),
        (endpoint, call) ->
            new ApiResult.Response(
                endpoint,
                200,
                endpoint.equals(EMPTY_VOTER)
                    ? "{\"cluster_id\":null}"
                    : call.path().equals("/v1/keys")
                        ? "{\"key\":\"key%d\"}".formatted(++keysCreated)
                        : "{\"cluster_id\":\"%s\",\"members\":[{\"name\":\"tm-0\",\"ready\":true},{\"name\":\"tm-1\",\"ready\":%s}]}"
                            .formatted(clusterId, secondIsReady)),
        step,
        Duration.ZERO);
  }

  private void install(int voters) throws Exception {
    prepare(voters);
    settle();
  }

  private void settle() throws Exception {
    operator(_ -> true).round(List.of());
  }

  private Release.Secret secret(String suffix) throws Exception {
    return release.secret(suffix).orElseThrow();
  }

  private static void assertFails(Class<? extends Exception> type, String part, Executable step) {
    String message = String.valueOf(assertThrows(type, step).getMessage());
    assertTrue(message.contains(part), message);
  }

  private void add(String path) {
    kubernetes.put(path, ApiJson.MAPPER.createObjectNode());
  }

  @Test
  void aSecondRunChangesNothing() throws Exception {
    install(3);
    Map<String, ObjectNode> before = Map.copyOf(kubernetes.objects);
    install(3);
    assertEquals(before, kubernetes.objects);
    assertEquals(
        Set.of(
            "configmaps/tm-cluster",
            "secrets/tm-identity",
            "secrets/tm-root-key",
            "secrets/tm-master-key",
            "secrets/tm-authority",
            "secrets/tm-voter-tls",
            "secrets/tm-issuer-tls"),
        before.keySet());
  }

  @Test
  void eachSecretHoldsOnlyTheKeysOfItsPods() throws Exception {
    prepare(3);
    assertEquals(
        Set.of("authority.crt", "issuer.crt", "issuer.key"),
        secret("issuer-tls").object().path("data").properties().stream()
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet()));
    assertEquals("", secret("voter-tls").get("authority.key"));
    assertTrue(NodeUri.isIssuer(Certificates.certificate(secret("issuer-tls"), "issuer")));
    assertEquals(
        Optional.of(new NodeName("tm-4")),
        NodeUri.in(Certificates.certificate(secret("voter-tls"), "tm-4")));
  }

  @Test
  void aLostSecretOfAnExistingClusterIsNotInvented() throws Exception {
    install(3);
    for (String name : List.of("tm-authority", "tm-root-key", "tm-master-key")) {
      kubernetes.objects.remove("secrets/" + name);
      assertFails(UnsafeStepException.class, name + " is missing", () -> prepare(3));
      assertFalse(kubernetes.objects.containsKey("secrets/" + name));
    }
  }

  @Test
  void certificatesAreRenewedBeforeTheyExpireAndKeepTheirKeys() throws Exception {
    prepare(3);
    X509Certificate old = Certificates.certificate(secret("voter-tls"), "tm-0");
    certificates(240).renew();
    assertEquals(old, Certificates.certificate(secret("voter-tls"), "tm-0"));
    certificates(250).renew();
    X509Certificate renewed = Certificates.certificate(secret("voter-tls"), "tm-0");
    renewed.verify(Certificates.certificate(secret("voter-tls"), "authority").getPublicKey());
    assertEquals(old.getPublicKey(), renewed.getPublicKey());
    assertEquals(NOW.plus(Duration.ofDays(250 + 365)), renewed.getNotAfter().toInstant());
    assertEquals(
        renewed.getNotAfter(),
        Certificates.certificate(secret("issuer-tls"), "issuer").getNotAfter());
  }

  @Test
  void votersAreNotAddedBeforeTheClusterIdIsRecorded() throws Exception {
    prepare(3);
    assertFails(IOException.class, "has not formed", () -> prepare(5));
    assertEquals(3, ClusterConfigMap.read(release).voters());
  }

  @Test
  void aScaleDownSucceedsOnlyAfterTheMembersAreRemoved() throws Exception {
    install(5);
    assertFails(IOException.class, "more than 3 members", () -> prepare(3));
    List<String> targets = new ArrayList<>();
    operator(voters -> !targets.add(voters)).round(List.of());
    assertEquals(
        List.of("tm-0=tm-0.tm-peers:7400,tm-1=tm-1.tm-peers:7400,tm-2=tm-2.tm-peers:7400"),
        targets);
    assertFails(IOException.class, "more than 3 members", () -> prepare(3));
    settle();
    prepare(3);
  }

  @Test
  void aVoterLeavesTheServiceBeforeItIsRemovedAndReturnsIfThatIsCancelled() throws Exception {
    install(5);
    for (String name : List.of("tm-2", "tm-3")) {
      ObjectNode pod = ApiJson.MAPPER.createObjectNode();
      pod.putObject("metadata")
          .put("name", name)
          .putObject("labels")
          .put("tidemark/serves-clients", "true");
      kubernetes.put("pods/" + name, pod);
    }
    assertFails(IOException.class, "more than 3 members", () -> prepare(3));
    List<Boolean> atTheStep = new ArrayList<>();
    operator(_ -> !atTheStep.addAll(List.of(servesClients("tm-2"), servesClients("tm-3"))))
        .round(List.of());
    assertEquals(List.of(true, false), atTheStep);

    secondIsReady = false;
    operator(_ -> false).round(List.of());
    assertTrue(servesClients("tm-3"), "too few of the others are ready");
    secondIsReady = true;
    operator(_ -> false).round(List.of());
    assertFalse(servesClients("tm-3"));
    install(5);
    assertTrue(servesClients("tm-3"));
  }

  private boolean servesClients(String pod) {
    return kubernetes
        .objects
        .get("pods/" + pod)
        .at("/metadata/labels/tidemark~1serves-clients")
        .asBoolean();
  }

  @Test
  void aScaleUpDeletesOnlyTheClaimsOfRemovedMembers() throws Exception {
    install(3);
    add("persistentvolumeclaims/data-tm-2");
    add("persistentvolumeclaims/data-tm-3");
    prepare(5);
    assertTrue(kubernetes.objects.containsKey("persistentvolumeclaims/data-tm-2"));
    assertFalse(kubernetes.objects.containsKey("persistentvolumeclaims/data-tm-3"));
    add("persistentvolumeclaims/data-tm-3");
    prepare(5);
    assertTrue(kubernetes.objects.containsKey("persistentvolumeclaims/data-tm-3"));
  }

  @Test
  void aRoundThatMissedANewOrderRecordsNothing() throws Exception {
    install(3);
    ClusterConfigMap stale = ClusterConfigMap.read(release);
    prepare(5);
    assertFails(
        IOException.class,
        "changed meanwhile",
        () -> stale.with(ClusterConfigMap.MEMBERS_MAX, 3).save());
    assertEquals(5, ClusterConfigMap.read(release).membersMax());
  }

  @Test
  void aSingleFounderLearnsOfTheOthersOnceTheyAreMembers() throws Exception {
    install(1);
    prepare(3);
    assertEquals(
        release.peers(1, DOMAIN), ClusterConfigMap.read(release).get(ClusterConfigMap.PEERS));
    settle();
    assertEquals(
        release.peers(3, DOMAIN), ClusterConfigMap.read(release).get(ClusterConfigMap.PEERS));
  }

  @Test
  void theRecordedClusterIdNeverChanges() throws Exception {
    install(3);
    clusterId = "second";
    assertFails(IOException.class, "names first", this::settle);
  }

  @Test
  void anApiKeyIsCreatedOncePerCluster() throws Exception {
    install(3);
    release.createSecret("monitor-key", Map.of("api.key", "revoked", "cluster-id", "earlier"));
    operator(_ -> false).round(List.of("monitor"));
    operator(_ -> true).round(List.of("monitor"));
    assertEquals("key1", secret("monitor-key").get("api.key"));
  }

  @Test
  void aRestoreRefusesWhatTheOldClusterLeft() throws Exception {
    install(3);
    assertFails(
        UnsafeStepException.class,
        "ConfigMap tm-cluster belongs",
        () -> preparation.record(3, DOMAIN, "a"));
    kubernetes.objects.remove("configmaps/tm-cluster");
    add("persistentvolumeclaims/data-tm-1");
    assertFails(
        UnsafeStepException.class,
        "claim data-tm-1 belongs",
        () -> preparation.record(3, DOMAIN, "a"));
  }

  @Test
  void anExactRestoreNeedsTheOldRootKey() throws Exception {
    assertFails(UnsafeStepException.class, "from your copy", preparation::requireOldRootKey);
    release.createSecret("root-key", Map.of("root.key", "old"));
    preparation.requireOldRootKey();
    assertEquals("old", secret("root-key").get("root.key"));
  }

  @Test
  void aClusterThatFormedDuringARestoreIsNotRecorded() throws Exception {
    preparation.record(3, DOMAIN, "a");
    assertFails(IOException.class, "has not finished", this::settle);
    assertFalse(ClusterConfigMap.read(release).hasCluster());
  }

  @Test
  void theClusterIdOutlivesItsRecord() throws Exception {
    install(3);
    add("persistentvolumeclaims/data-tm-0");
    kubernetes.objects.remove("configmaps/tm-cluster");
    prepare(3);
    assertEquals("first", ClusterConfigMap.read(release).get(ClusterConfigMap.CLUSTER_ID));
    ClusterConfigMap.read(release).with(ClusterConfigMap.CLUSTER_ID, "").save();
    prepare(3);
    assertEquals("first", ClusterConfigMap.read(release).get(ClusterConfigMap.CLUSTER_ID));
  }

  @Test
  void theCaOfAnOlderInstallationAlsoShowsThatAClusterRan() throws Exception {
    install(3);
    kubernetes.objects.remove("configmaps/tm-cluster");
    kubernetes.objects.remove("secrets/tm-identity");
    assertFails(UnsafeStepException.class, "tm-authority shows", () -> prepare(3));
    add("persistentvolumeclaims/data-tm-0");
    assertFails(UnsafeStepException.class, "tm-authority shows", () -> prepare(3));
  }

  @Test
  void theDomainCanBeCorrectedUntilTheClusterHasFormed() throws Exception {
    preparation.record(3, "wrong", "");
    install(3);
    assertFails(
        UnsafeStepException.class,
        "ConfigMap tm-cluster has the peers",
        () -> preparation.record(3, "wrong", ""));
  }

  @Test
  void aCorrectedDomainKeepsTheNumberOfFounders() throws Exception {
    preparation.record(3, "wrong", "");
    preparation.record(1, DOMAIN, "");
    assertEquals(
        release.peers(3, DOMAIN), ClusterConfigMap.read(release).get(ClusterConfigMap.PEERS));
  }

  @Test
  void aRestoreRunsOnlyOnTheDayThatItWasOrderedFor() throws Exception {
    preparation.record(3, DOMAIN, "a");
    RestoreCommand command = restoreCommand(new StringWriter());
    for (Instant now : List.of(NOW.plusSeconds(1), NOW.minus(Duration.ofHours(25)))) {
      assertFails(
          UnsafeStepException.class, "restore.notAfter", () -> command.restore(release, now));
    }
  }

  private RestoreCommand restoreCommand(StringWriter out) {
    RestoreCommand command = new RestoreCommand();
    new CommandLine(command)
        .setOut(new PrintWriter(out))
        .parseArgs(
            "--name=tm",
            "--data-dir=" + directory.resolve("node"),
            "--root-key-file=none",
            "--not-after=" + NOW,
            "--",
            "a",
            "--raise-by=1");
    return command;
  }

  @Test
  void noKeyIsInventedForVolumesThatOutlivedTheRecord() {
    add("persistentvolumeclaims/data-tm-1");
    assertFails(UnsafeStepException.class, "tm-master-key is missing", () -> prepare(3));
  }

  @Test
  void aClusterWhoseVolumesAndRecordAreGoneIsOnlyRestored() throws Exception {
    install(3);
    kubernetes.objects.remove("configmaps/tm-cluster");
    assertFails(UnsafeStepException.class, "restore a backup", () -> prepare(3));
    preparation.record(3, DOMAIN, "a");
    assertEquals("a", ClusterConfigMap.read(release).get(ClusterConfigMap.RESTORED_FROM));
  }

  @Test
  void theZoneIsTextEvenIfItLooksLikeANumber() throws Exception {
    add("nodes/bare");
    ObjectNode node = ApiJson.MAPPER.createObjectNode();
    node.putObject("metadata").putObject("labels").put("topology.kubernetes.io/zone", "01");
    kubernetes.put("nodes/labelled", node);
    assertEquals("zone: \"01\"\n", ZoneCommand.settings(release.api(), "labelled"));
    assertEquals("{}\n", ZoneCommand.settings(release.api(), "bare"));
  }

  @Test
  void aRefusedRequestIsNotTakenForAMissingObject() throws Exception {
    Files.writeString(directory.resolve("token"), "expired");
    assertFails(IOException.class, "status 401", () -> release.secret("master-key"));
  }
}
