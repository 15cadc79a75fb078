package io.tidemark.tools.kubernetes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Decides from what earlier runs have left whether the voters form a cluster, continue one, or wait
 * for a restore, and writes that to the {@link ClusterRecord}. They may form one only where there
 * is no trace of another. Helm's own idea of an install doesn't count: it retries a failed one as
 * an upgrade.
 *
 * @param backup the backup or archive to restore, or an empty string
 */
record Installation(Release release, int voters, String domain, String backup) {

  /** Creates or corrects the record. Safe to repeat after a failure at any point. */
  void record() throws IOException, InterruptedException, RefusedException {
    Optional<ClusterRecord> found = ClusterRecord.find(release);
    ClusterRecord record = found.isPresent() ? continued(found.get()) : created();
    if (found.isEmpty()) {
      if (!release.api().create("configmaps", record.object())) {
        throw new IOException(
            "ConfigMap %s-cluster was created meanwhile; try again".formatted(release.name()));
      }
    } else if (!record.equals(found.get())) {
      record.save();
    }
    new ClusterIdCopy(release).createOrUpdate(record.get(ClusterRecord.CLUSTER_ID));
  }

  private ClusterRecord continued(ClusterRecord record)
      throws IOException, InterruptedException, RefusedException {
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
      throw new RefusedException(
          "the restore of %s has not finished, and an empty cluster would issue the backup's IDs again; repeat the command with restore.enabled and the other restore values"
              .formatted(record.get(ClusterRecord.RESTORED_FROM)));
    }
    // The domain may have been corrected. The number of founders must stay.
    return record
        .with(ClusterRecord.PEERS, founders(record.voters()))
        .with(ClusterRecord.CLUSTER_ID, new ClusterIdCopy(release).read().orElse(""));
  }

  private void requireSameCluster(ClusterRecord record) throws RefusedException {
    if (!backup.isEmpty() && !record.get(ClusterRecord.RESTORED_FROM).equals(backup)) {
      throw leftOver("ConfigMap %s-cluster".formatted(release.name()));
    }
    String peers = record.get(ClusterRecord.PEERS);
    if (!peers.contains(release.peers(1, domain))) {
      throw new RefusedException(
          "ConfigMap %s-cluster has the peers %s, so the voters would not start in the domain %s; set clusterDomain back, or restore a backup with the new value"
              .formatted(release.name(), peers, domain));
    }
  }

  private ClusterRecord created() throws IOException, InterruptedException, RefusedException {
    ClusterRecord record =
        new ClusterRecord(release, release.newObject("ConfigMap", "cluster"))
            .with(ClusterRecord.CLUSTER_ID, "")
            .with(ClusterRecord.RESTORED_FROM, "");
    if (!backup.isEmpty()) {
      requireNoVolumes();
      return awaitingRestore(record);
    }
    List<Integer> volumes = release.ordinalsWithClaims();
    return record
        .with(ClusterRecord.CLUSTER_ID, earlierCluster(!volumes.isEmpty()))
        .with(ClusterRecord.PEERS, founders(voters))
        .with(ClusterRecord.VOTERS, voters)
        .with(
            ClusterRecord.MEMBERS_MAX,
            volumes.isEmpty() ? voters : Math.max(voters, volumes.getLast() + 1));
  }

  /**
   * Returns the id of the cluster whose record is gone, or an empty string on a first install. A
   * claim doesn't prove that the data exists: a StatefulSet or a failed restore leaves empty ones.
   */
  private String earlierCluster(boolean hasVolumes)
      throws IOException, InterruptedException, RefusedException {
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
      throw new RefusedException(
          "Secret %s shows that a cluster was installed here, but its volumes and ConfigMap are gone, and a new cluster would issue its IDs again; restore a backup. %s"
              .formatted(trace, anew));
    }
    return id.filter(known -> !known.isEmpty())
        .orElseThrow(
            () ->
                new RefusedException(
                    "Secret %1$s shows that a cluster was installed here, but its id is gone with ConfigMap %2$s-cluster, and empty volumes would form a new cluster; restore a backup, or if the volumes have the data, put the cluster's id under the key cluster-id in Secret %2$s-identity. %3$s"
                        .formatted(trace, release.name(), anew)));
  }

  /**
   * No voter has run, so a retry may change every value. A restored cluster has one founder,
   * because a volume with the backup may be reachable from only one zone.
   */
  private ClusterRecord awaitingRestore(ClusterRecord record) {
    return record
        .without(ClusterRecord.PEERS)
        .with(ClusterRecord.PEERS_AFTER_RESTORE, founders(1))
        .with(ClusterRecord.RESTORED_FROM, backup)
        .with(ClusterRecord.VOTERS, voters)
        .with(ClusterRecord.MEMBERS_MAX, voters);
  }

  private String founders(int count) {
    return release.peers(Math.min(count, ClusterRecord.FOUNDERS_MAX), domain);
  }

  private void requireNoVolumes() throws IOException, InterruptedException, RefusedException {
    List<Integer> volumes = release.ordinalsWithClaims();
    if (!volumes.isEmpty()) {
      throw leftOver("claim " + release.claim(volumes.getFirst()));
    }
  }

  private RefusedException leftOver(String object) {
    return new RefusedException(
        "%s belongs to another cluster or restore, and a restore creates a new cluster; uninstall, delete ConfigMap %2$s-cluster and the claims data-%2$s-N, and install again"
            .formatted(object, release.name()));
  }
}
