package io.tidemark.tools.kubernetes;

import io.tidemark.crypto.MasterKey;
import io.tidemark.node.access.ApiKeyGenerator;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** What must happen before Helm changes the pods. Every step is safe to repeat. */
final class Preparation {
  private static final long POLL_MILLIS = 250;

  private final Release release;
  private final Duration waitMax;
  private final Consumer<String> log;

  Preparation(Release release, Duration waitMax, Consumer<String> log) {
    this.release = release;
    this.waitMax = waitMax;
    this.log = log;
  }

  /**
   * Creates or corrects the cluster's record.
   *
   * @param backup the backup or archive to restore, or an empty string
   */
  void record(int voters, String domain, String backup)
      throws IOException, InterruptedException, UnsafeStepException {
    new Installation(release, voters, domain, backup).record();
  }

  void rootKey() throws IOException, InterruptedException, UnsafeStepException {
    key("root", () -> ApiKeyGenerator.forNewCluster(new SecureRandom()).reveal());
  }

  void requireOldRootKey() throws IOException, InterruptedException, UnsafeStepException {
    if (release.secret("root-key").isEmpty()) {
      throw new UnsafeStepException(
          "Secret %1$s-root-key is missing, and an exact restore keeps the old cluster's API keys; create it from your copy: kubectl create secret generic %1$s-root-key --from-file=root.key. Without a copy, restore with a bound instead of restore.neverForced"
              .formatted(release.name()));
    }
  }

  void masterKey() throws IOException, InterruptedException, UnsafeStepException {
    key("master", () -> MasterKey.generate().reveal());
  }

  private void key(String kind, Supplier<String> generator)
      throws IOException, InterruptedException, UnsafeStepException {
    String suffix = kind + "-key";
    if (release.secret(suffix).isPresent()) {
      return;
    }
    ClusterConfigMap record = ClusterConfigMap.read(release);
    // An unfinished restore starts over, with the keys that it then finds.
    if (record.hasCluster() || (!record.isRestoring() && !release.ordinalsWithClaims().isEmpty())) {
      throw new UnsafeStepException(
          "Secret %1$s-%2$s is missing, but the cluster has data, which a new %3$s key might not fit; create the Secret from your copy, or from a new key if the cluster never had one: kubectl create secret generic %1$s-%2$s --from-file=%3$s.key"
              .formatted(release.name(), suffix, kind));
    }
    if (release.createSecret(suffix, Map.of(kind + ".key", generator.get() + "\n"))) {
      log.accept("created Secret %s-%s".formatted(release.name(), suffix));
    }
  }

  /** Orders a number of voters, and returns when the StatefulSet may have that many pods. */
  void scale(int voters) throws IOException, InterruptedException {
    if (ClusterConfigMap.read(release).voters() != voters) {
      await(
          () -> ClusterConfigMap.read(release).hasCluster(),
          "the cluster has not formed, so its number of voters can't change; keep the number in ConfigMap %s-cluster until it has"
              .formatted(release.name()));
      ClusterConfigMap record = ClusterConfigMap.read(release);
      for (int ordinal = record.membersMax(); ordinal < voters; ordinal++) {
        discardVolume(ordinal);
      }
      record
          .with(ClusterConfigMap.VOTERS, voters)
          .with(ClusterConfigMap.MEMBERS_MAX, Math.max(voters, record.membersMax()))
          .save();
      log.accept("ordered %d voters instead of %d".formatted(voters, record.voters()));
    }
    await(
        () -> ClusterConfigMap.read(release).membersMax() <= voters,
        "the cluster may still have more than %d members, so their pods must stay; see the log of Deployment %s-reconciler. If you are reinstalling, use the previous number of voters first"
            .formatted(voters, release.name()));
  }

  /** Deletes the claim of a removed member, whose data could never join again. */
  private void discardVolume(int ordinal) throws IOException, InterruptedException {
    String claim = release.claim(ordinal);
    Optional<JsonNode> old = claimId(claim);
    if (old.isPresent()) {
      release.api().delete(Release.CLAIMS, claim);
      release.api().delete("pods", release.voter(ordinal)); // A pod would hold the claim.
      await(
          () -> !claimId(claim).equals(old),
          "claim %s of a removed member is still being deleted; try again when it is gone"
              .formatted(claim));
      log.accept("deleted claim %s of a removed member".formatted(claim));
    }
  }

  private Optional<JsonNode> claimId(String claim) throws IOException, InterruptedException {
    return release.api().get(Release.CLAIMS, claim).map(object -> object.at("/metadata/uid"));
  }

  private interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  private void await(Condition condition, String failure) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (!condition.holds()) {
      if (System.nanoTime() - start >= waitMax.toNanos()) {
        throw new IOException(failure);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }
}
