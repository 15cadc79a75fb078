package io.tidemark.tools.kubernetes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Decides from what earlier runs have left whether the voters form a cluster, continue one, or wait
 * for a restore, and writes that to the {@link ClusterConfigMap}. They may form one only where
 * there is no trace of another. Helm's own idea of an install doesn't count: it retries a failed
 * one as an upgrade.
 *
 * @param backup the backup or archive to restore, or an empty string
 */
record Installation(Release release, int voters, String domain, String backup) {

  /** Creates or corrects the record. Safe to repeat after a failure at any point. */
  void record() throws IOException, InterruptedException, UnsafeStepException {
    Optional<ClusterConfigMap> found = ClusterConfigMap.find(release);
    ClusterConfigMap record = found.isPresent() ? continued(found.get()) : created();
    if (found.isEmpty()) {
      if (!release.api().create("configmaps", record.object())) {
        throw new IOException(
            "ConfigMap %s-cluster was created meanwhile; try again".formatted(release.name()));
      }
    } else if (!record.equals(found.get())) {
      record.save();
    }
    new ClusterIdCopy(release).createOrUpdate(record.get(ClusterConfigMap.CLUSTER_ID));
  }

  private ClusterConfigMap continued(ClusterConfigMap record)
      throws IOException, InterruptedException, UnsafeStepException {
    if (record.hasCluster()) {
      requireSameCluster(record);
      return record;
    }
    if (!backup.isEmpty()) {
      if (!record.isRestoring()) {
        requireNoVolumes();
      }
      return awaitingRestore(record);
    }
    if (record.isRestoring()) {
      throw new UnsafeStepException(
          "the restore of %s has not finished, and an empty cluster would issue the backup's IDs again; repeat the command with restore.enabled and the other restore values"
              .formatted(record.get(ClusterConfigMap.RESTORED_FROM)));
    }
    // The domain may have been corrected. The number of founders must stay.
    return record
        .with(ClusterConfigMap.PEERS, founders(record.voters()))
        .with(ClusterConfigMap.CLUSTER_ID, new ClusterIdCopy(release).read().orElse(""));
  }

  private void requireSameCluster(ClusterConfigMap record) throws UnsafeStepException {
    if (!backup.isEmpty() && !record.get(ClusterConfigMap.RESTORED_FROM).equals(backup)) {
      throw leftOver("ConfigMap %s-cluster".formatted(release.name()));
    }
    String peers = record.get(ClusterConfigMap.PEERS);
    if (!peers.contains(release.peers(1, domain))) {
      throw new UnsafeStepException(
          "ConfigMap %s-cluster has the peers %s, so the voters would not start in the domain %s; set clusterDomain back, or restore a backup with the new value"
              .formatted(release.name(), peers, domain));
    }
  }

  private ClusterConfigMap created() throws IOException, InterruptedException, UnsafeStepException {
    ClusterConfigMap record =
        new ClusterConfigMap(release, release.newObject("ConfigMap", "cluster"))
            .with(ClusterConfigMap.CLUSTER_ID, "")
            .with(ClusterConfigMap.RESTORED_FROM, "");
    if (!backup.isEmpty()) {
      requireNoVolumes();
      return awaitingRestore(record);
    }
    List<Integer> volumes = release.ordinalsWithClaims();
    return record
        .with(ClusterConfigMap.CLUSTER_ID, earlierCluster(!volumes.isEmpty()))
        .with(ClusterConfigMap.PEERS, founders(voters))
        .with(ClusterConfigMap.VOTERS, voters)
        .with(
            ClusterConfigMap.MEMBERS_MAX,
            volumes.isEmpty() ? voters : Math.max(voters, volumes.getLast() + 1));
  }

  /**
   * Returns the id of the cluster whose record is gone, or an empty string on a first install. A
   * claim doesn't prove that the data exists: a StatefulSet or a failed restore leaves empty ones.
   */
  private String earlierCluster(boolean hasVolumes)
      throws IOException, InterruptedException, UnsafeStepException {
    Optional<String> id = new ClusterIdCopy(release).read();
    // Older installations have only their CA.
    if (id.isEmpty() && release.secret("authority").isEmpty()) {
      return "";
    }
    String trace = release.name() + (id.isPresent() ? "-identity" : "-authority");
    String anew =
        "To start anew, delete the claims data-%1$s-N and the Secrets %1$s-identity, %1$s-authority, %1$s-voter-tls and %1$s-issuer-tls"
            .formatted(release.name());
    if (!hasVolumes) {
      throw new UnsafeStepException(
          "Secret %s shows that a cluster was installed here, but its volumes and ConfigMap are gone, and a new cluster would issue its IDs again; restore a backup. %s"
              .formatted(trace, anew));
    }
    return id.filter(known -> !known.isEmpty())
        .orElseThrow(() ->
            new UnsafeStepException(
                "Secret %1$s shows that a cluster was installed here, but its id is gone with ConfigMap %2$s-cluster, and empty volumes would form a new cluster; restore a backup, or if the volumes have the data, put the cluster's id under the key cluster-id in Secret %2$s-identity. %3$s"
                    .formatted(trace, release.name(), anew)));
  }

  /**
   * No voter has run, so a retry may change every value. A restored cluster has one founder,
   * because a volume with the backup may be reachable from only one zone.
   */
  private ClusterConfigMap awaitingRestore(ClusterConfigMap record) {
    return record
        .without(ClusterConfigMap.PEERS)
        .with(ClusterConfigMap.PEERS_AFTER_RESTORE, founders(1))
        .with(ClusterConfigMap.RESTORED_FROM, backup)
        .with(ClusterConfigMap.VOTERS, voters)
        .with(ClusterConfigMap.MEMBERS_MAX, voters);
  }

  private String founders(int count) {
    return release.peers(Math.min(count, ClusterConfigMap.FOUNDERS_MAX), domain);
  }

  private void requireNoVolumes() throws IOException, InterruptedException, UnsafeStepException {
    List<Integer> volumes = release.ordinalsWithClaims();
    if (!volumes.isEmpty()) {
      throw leftOver("claim " + release.claim(volumes.getFirst()));
    }
  }

  private UnsafeStepException leftOver(String object) {
    return new UnsafeStepException(
        "%s belongs to another cluster or restore, and a restore creates a new cluster; uninstall, delete ConfigMap %2$s-cluster and the claims data-%2$s-N, and install again"
            .formatted(object, release.name()));
  }
}
