package io.tidemark.tools.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;

/**
 * The ConfigMap {@code NAME-cluster}, as it was read: what must outlive the volumes and the Helm
 * release. A write fails if anything has changed since the read.
 *
 * <ol>
 *   <li>The cluster id, once set, never changes.
 *   <li>The number of voters changes only after the cluster id is set.
 *   <li>No pod whose ordinal is {@link #membersMax} or more is a member.
 * </ol>
 */
record ClusterRecord(Release release, ObjectNode object) {
  /** Empty pods only join this cluster. */
  static final String CLUSTER_ID = "cluster-id";

  /** The {@code --peers} of a voter that starts. They are here so that a change restarts no pod. */
  static final String PEERS = "peers";

  static final String VOTERS = "voters";
  static final String MEMBERS_MAX = "members-max";

  /** The backup that the cluster is restored from. */
  static final String RESTORED_FROM = "restored-from";

  static final int FOUNDERS_MAX = 3;

  static Optional<ClusterRecord> find(Release release) throws IOException, InterruptedException {
    return release
        .api()
        .get("configmaps", release.name() + "-cluster")
        .map(object -> new ClusterRecord(release, object));
  }

  static ClusterRecord read(Release release) throws IOException, InterruptedException {
    return find(release)
        .orElseThrow(
            () ->
                new IOException(
                    "ConfigMap %s-cluster is missing; 'helm upgrade' creates it"
                        .formatted(release.name())));
  }

  String get(String key) {
    return object.path("data").path(key).asText();
  }

  ClusterRecord with(String key, Object value) {
    ObjectNode copy = object.deepCopy();
    copy.withObjectProperty("data").put(key, value.toString());
    return new ClusterRecord(release, copy);
  }

  boolean hasCluster() {
    return !get(CLUSTER_ID).isEmpty();
  }

  /** Returns how many voters there should be. */
  int voters() {
    return Integer.parseInt(get(VOTERS));
  }

  int membersMax() {
    return Integer.parseInt(get(MEMBERS_MAX));
  }

  void save() throws IOException, InterruptedException {
    if (!release.api().replace("configmaps", object)) {
      throw new IOException(
          "ConfigMap %s-cluster was changed meanwhile; try again".formatted(release.name()));
    }
  }
}
