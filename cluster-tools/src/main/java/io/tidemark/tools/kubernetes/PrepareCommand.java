package io.tidemark.tools.kubernetes;

import io.tidemark.http.json.ApiJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark kubernetes prepare}. */
@Command(
    name = "prepare",
    description = {
      "Create missing keys, certificates and claims, and order a number of voters.",
      "Existing keys are never replaced. Before a scale-down, waits until the members are removed."
    },
    footer = {
      "",
      "Example:",
      "  tidemark kubernetes prepare --name tidemark --voters 3 --root-key \\",
      "      --domain tidemark-peers.ids.svc.cluster.local"
    })
final class PrepareCommand extends PodCommand {
  @Mixin private ReleaseOptions options;

  @Option(
      names = "--domain",
      required = true,
      paramLabel = "DOMAIN",
      description = "The full name of the voters' headless Service.")
  private String domain = "";

  @Option(
      names = "--voters",
      required = true,
      paramLabel = "N",
      description = "The number of voters: 1, 3 or 5.")
  private int voters;

  @Option(names = "--root-key", description = "Create the root key if it is missing.")
  private boolean rootKey;

  @Option(
      names = "--old-root-key",
      description = "Refuse if the root key is missing, because an exact restore keeps it.")
  private boolean oldRootKey;

  @Option(names = "--master-key", description = "Create the master key if it is missing.")
  private boolean masterKey;

  @Option(names = "--certificates", description = "Create or renew the certificates of peer TLS.")
  private boolean certificates;

  @Option(
      names = "--api-key",
      paramLabel = "ROLE",
      description = "Create an empty Secret for a key with this role. Repeatable.")
  private List<String> roles = new ArrayList<>();

  @Option(
      names = "--claim",
      paramLabel = "JSON",
      description = "Create this PersistentVolumeClaim if it is missing. Repeatable.")
  private List<String> claims = new ArrayList<>();

  @Option(
      names = "--restore",
      paramLabel = "SOURCE",
      description = "The cluster is to be restored from this backup or archive.")
  private String backup = "";

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long to wait for the cluster (default: 120).")
  private int timeoutSeconds = 120;

  @Override
  void run() throws IOException, InterruptedException, UnsafeStepException {
    if (voters < 1 || voters > Release.VOTERS_MAX || voters % 2 == 0) {
      throw new UnsafeStepException("--voters %d: must be 1, 3 or 5".formatted(voters));
    }
    prepare(options.connect());
  }

  void prepare(Release release) throws IOException, InterruptedException, UnsafeStepException {
    Preparation preparation =
        new Preparation(release, Duration.ofSeconds(timeoutSeconds), this::print);
    preparation.record(voters, domain, backup);
    if (oldRootKey) {
      preparation.requireOldRootKey();
    }
    if (masterKey) {
      preparation.masterKey();
    }
    if (rootKey) {
      preparation.rootKey();
    }
    if (certificates) {
      Certificates peers = new Certificates(release, Instant.now(), this::print);
      peers.create();
      peers.renew();
    }
    for (String role : roles) {
      // The reconciler fills it, and so needs no permission to create Secrets.
      release.createSecret(role + "-key", Map.of());
    }
    for (String claim : claims) {
      release.api().create(Release.CLAIMS, ApiJson.MAPPER.readTree(claim));
    }
    preparation.scale(voters);
  }
}
