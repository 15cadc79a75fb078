package io.tidemark.tools.kubernetes;

import io.tidemark.http.api.access.KeyRequest;
import io.tidemark.http.api.access.RoleGrant;
import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a cluster as its record describes it. Nothing else in the chart changes the members, so a
 * repair can't undo a scale-down.
 */
final class Operator {
  /** The client Service selects the pods on which this label is "true". */
  private static final String SERVES_CLIENTS = "tidemark/serves-clients";

  private final Release release;
  private final String domain;
  private final Supplier<List<Endpoint>> endpoints;
  private final BiFunction<Endpoint, ApiCall, ApiResult> client;
  private final Predicate<String> step;
  private final Duration routingDelay;
  private boolean recorded;

  /**
   * @param step makes at most one change towards a list of voters, and returns whether the voters
   *     equal it
   * @param routingDelay how long a Service may still send requests to a pod that has left it
   */
  Operator(
      Release release,
      String domain,
      Supplier<List<Endpoint>> endpoints,
      BiFunction<Endpoint, ApiCall, ApiResult> client,
      Predicate<String> step,
      Duration routingDelay) {
    this.release = release;
    this.domain = domain;
    this.endpoints = endpoints;
    this.client = client;
    this.step = step;
    this.routingDelay = routingDelay;
  }

  /**
   * Records the cluster id, takes a step towards the ordered voters, and supplies a key for each
   * role.
   */
  void round(List<String> roles) throws IOException, InterruptedException {
    Member member = findMember();
    String id = member.clusterId();
    ClusterConfigMap record = ClusterConfigMap.read(release);
    if (record.isRestoring()) {
      throw new IOException(
          "the restore of %s has not finished, so cluster %s is not its result; uninstall, delete ConfigMap %3$s-cluster and the claims data-%3$s-N, and restore again"
              .formatted(record.get(ClusterConfigMap.RESTORED_FROM), id, release.name()));
    }
    if (!record.hasCluster()) {
      record.with(ClusterConfigMap.CLUSTER_ID, id).save();
      record = ClusterConfigMap.read(release);
    }
    if (!record.get(ClusterConfigMap.CLUSTER_ID).equals(id)) {
      throw new IOException(
          "the voters belong to cluster %s, but ConfigMap %s-cluster names %s; nothing is changed until they agree"
              .formatted(id, release.name(), record.get(ClusterConfigMap.CLUSTER_ID)));
    }
    recorded = true;
    reconcile(record, member);
    for (String role : roles) {
      supplyKey(role, member);
    }
    new ClusterIdCopy(release).update(id);
  }

  /** Returns whether a round has found the voters' cluster id in the record, or put it there. */
  boolean hasRecorded() {
    return recorded;
  }

  /**
   * @param ready the members that this one reports as ready
   */
  private record Member(Endpoint endpoint, String clusterId, Set<String> ready) {}

  /** Returns the first node that belongs to a cluster. One that lost its volume doesn't. */
  private Member findMember() throws IOException {
    List<String> reasons = new ArrayList<>();
    for (Endpoint endpoint : endpoints.get()) {
      try {
        JsonNode cluster = call(endpoint, ApiCall.get("/v1/cluster"));
        String id = cluster.path("cluster_id").asString("");
        if (!id.isEmpty()) {
          Set<String> ready =
              cluster
                  .path("members")
                  .valueStream()
                  .filter(member -> member.path("ready").asBoolean())
                  .map(member -> member.path("name").asString())
                  .collect(Collectors.toSet());
          return new Member(endpoint, id, ready);
        }
        reasons.add(endpoint + " is in no cluster yet");
      } catch (IOException | JacksonException e) {
        reasons.add(String.valueOf(e.getMessage()));
      }
    }
    throw new IOException("waiting for a member: " + String.join("; ", reasons));
  }

  private void reconcile(ClusterConfigMap record, Member member)
      throws IOException, InterruptedException {
    int voters = record.voters();
    routeClients(record, member.ready());
    if (!step.test(release.peers(voters, domain))) {
      return;
    }
    ClusterConfigMap reached =
        record
            .with(ClusterConfigMap.MEMBERS_MAX, voters)
            .with(
                ClusterConfigMap.PEERS,
                release.peers(Math.min(voters, ClusterConfigMap.FOUNDERS_MAX), domain));
    if (!reached.equals(record)) {
      reached.save(); // Fails if another number was ordered during the round.
    }
  }

  /**
   * Takes the voters that are to be removed out of the client Service, because they would refuse
   * requests for seconds before a probe noticed. Puts them back if the order was cancelled, or if
   * too few of the others are ready to take over.
   */
  private void routeClients(ClusterConfigMap record, Set<String> ready)
      throws IOException, InterruptedException {
    long staying =
        IntStream.range(0, record.voters())
            .mapToObj(release::voter)
            .filter(ready::contains)
            .count();
    boolean blocked = staying <= record.voters() / 2;
    boolean changed = false;
    for (int ordinal = 1; ordinal < record.membersMax(); ordinal++) {
      changed |=
          label(release.voter(ordinal), String.valueOf(blocked || ordinal < record.voters()));
    }
    if (changed) {
      Thread.sleep(routingDelay);
    }
  }

  /** Returns whether the pod exists and had another value. */
  private boolean label(String name, String value) throws IOException, InterruptedException {
    ObjectNode pod = release.api().get("pods", name).orElse(null);
    if (pod == null) {
      return false;
    }
    ObjectNode labels = pod.withObjectProperty("metadata").withObjectProperty("labels");
    if (labels.path(SERVES_CLIENTS).asString().equals(value)) {
      return false;
    }
    labels.put(SERVES_CLIENTS, value);
    if (!release.api().replace("pods", pod)) {
      throw new IOException("pod %s was changed meanwhile; trying again".formatted(name));
    }
    return true;
  }

  /** Creates a key, unless its Secret has one of this cluster. A restore may revoke all keys. */
  private void supplyKey(String role, Member member) throws IOException, InterruptedException {
    String clusterId = member.clusterId();
    Release.Secret secret =
        release
            .secret(role + "-key")
            .orElseThrow(() ->
                new IOException(
                    "Secret %s-%s-key is missing; 'helm upgrade' creates it"
                        .formatted(release.name(), role)));
    if (secret.get(ClusterConfigMap.CLUSTER_ID).equals(clusterId)
        && !secret.get("api.key").isEmpty()) {
      return;
    }
    KeyRequest request =
        new KeyRequest(
            null, "Secret " + secret.name(), List.of(new RoleGrant(role, null)), null, null, null);
    secret.put(
        "api.key",
        call(member.endpoint(), ApiCall.mutation("POST", "/v1/keys", request))
            .path("key")
            .asString());
    secret.put(ClusterConfigMap.CLUSTER_ID, clusterId);
    release.save(secret);
  }

  private JsonNode call(Endpoint endpoint, ApiCall call) throws IOException {
    ApiResult result = client.apply(endpoint, call);
    if (result instanceof ApiResult.Response response && response.succeeded()) {
      return ApiJson.MAPPER.readTree(response.text());
    }
    throw new IOException("%s %s failed: %s".formatted(call.method(), call.path(), result.why()));
  }
}
