package io.tidemark.tools.kubernetes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The ConfigMap {@code NAME-cluster}, as it was read: what must outlive the volumes and the Helm
 * release. A write fails if anything has changed since the read.
 *
 * <ol>
 *   <li>The cluster id, once set, never changes.
 *   <li>The number of voters changes only after the cluster id is set.
 *   <li>No pod whose ordinal is {@link #membersMax} or more is a member.
 *   <li>While a restore is unfinished, there are no {@link #PEERS}, and Kubernetes starts no voter
 *       without them. That holds even if a hook is skipped.
 * </ol>
 */
record ClusterConfigMap(Release release, ObjectNode object) {
  /** Empty pods only join this cluster. */
  static final String CLUSTER_ID = "cluster-id";

  /** The {@code --peers} of a voter that starts. They are here so that a change restarts no pod. */
  static final String PEERS = "peers";

  static final String VOTERS = "voters";
  static final String MEMBERS_MAX = "members-max";

  /** The backup or archive that the cluster is restored from. */
  static final String RESTORED_FROM = "restored-from";

  /** What becomes {@link #PEERS} when the restore is finished. */
  static final String PEERS_AFTER_RESTORE = "peers-after-restore";

  /** Set once the unfinished restore has found its volume empty: any data there is its own. */
  static final String RESTORE_BEGUN = "restore-begun";

  static final int FOUNDERS_MAX = 3;

  static Optional<ClusterConfigMap> find(Release release) throws IOException, InterruptedException {
    return release
        .api()
        .get("configmaps", release.name() + "-cluster")
        .map(object -> new ClusterConfigMap(release, object));
  }

  static ClusterConfigMap read(Release release) throws IOException, InterruptedException {
    return find(release)
        .orElseThrow(() ->
            new IOException(
                "ConfigMap %s-cluster is missing; 'helm upgrade' creates it"
                    .formatted(release.name())));
  }

  String get(String key) {
    return object.path("data").path(key).asString();
  }

  ClusterConfigMap with(String key, Object value) {
    ObjectNode copy = object.deepCopy();
    copy.withObjectProperty("data").put(key, value.toString());
    return new ClusterConfigMap(release, copy);
  }

  ClusterConfigMap without(String... keys) {
    ObjectNode copy = object.deepCopy();
    copy.withObjectProperty("data").remove(List.of(keys));
    return new ClusterConfigMap(release, copy);
  }

  /** Returns whether a restore was ordered, and has not finished. */
  boolean isRestoring() {
    return !hasCluster() && !get(RESTORED_FROM).isEmpty();
  }

  /** Returns the record of a finished restore, with which the voters can start. */
  ClusterConfigMap restoredAs(String clusterId) {
    return with(CLUSTER_ID, clusterId)
        .with(PEERS, get(PEERS_AFTER_RESTORE))
        .without(PEERS_AFTER_RESTORE, RESTORE_BEGUN);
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
