package io.tidemark.tools.kubernetes;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * The Secret {@code NAME-identity}: a copy of the recorded cluster id. A restore begins with the
 * deletion of the record and the volumes. This Secret stays, so that an install which then lacks
 * the restore isn't taken for the first one, wherever the keys and certificates come from.
 */
record ClusterIdCopy(Release release) {
  private static final String SUFFIX = "identity";

  /** Returns nothing before the first install, and an empty string until an id is recorded. */
  Optional<String> read() throws IOException, InterruptedException {
    return release.secret(SUFFIX).map(secret -> secret.get(ClusterConfigMap.CLUSTER_ID));
  }

  void createOrUpdate(String clusterId) throws IOException, InterruptedException {
    if (!release.createSecret(SUFFIX, Map.of(ClusterConfigMap.CLUSTER_ID, clusterId))) {
      update(clusterId);
    }
  }

  void update(String clusterId) throws IOException, InterruptedException {
    Release.Secret secret =
        release
            .secret(SUFFIX)
            .orElseThrow(() ->
                new IOException(
                    "Secret %s-%s is missing; 'helm upgrade' creates it"
                        .formatted(release.name(), SUFFIX)));
    if (!secret.get(ClusterConfigMap.CLUSTER_ID).equals(clusterId)) {
      secret.put(ClusterConfigMap.CLUSTER_ID, clusterId);
      release.save(secret);
    }
  }
}
