package io.tidemark.tools.demo;

import io.tidemark.access.ApiKeyText;
import io.tidemark.node.cluster.process.HeldTimeWatch;
import io.tidemark.node.config.ApiKeyFile;
import io.tidemark.tools.access.NewRootKey;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.definitions.DefinitionsException;
import io.tidemark.tools.definitions.DefinitionsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a running demo cluster as {@code --access}, {@code --apply} and {@code --sample-data}
 * ask.
 */
final class DemoSetup implements AutoCloseable {

  private final DemoApi api;
  private final boolean enforce;
  private final @Nullable DefinitionsFile definitions;
  private final @Nullable ShopWebhooks webhooks;
  private boolean enforced;
  private boolean stepAccepted;
  private boolean stepFailureReported;
  private @Nullable String rootKey;
  private @Nullable Thread shop;

  /**
   * @param webhooks the sample shop's receiver, which this instance closes; null for no sample data
   */
  DemoSetup(
      List<DemoNode> nodes,
      boolean enforce,
      @Nullable DefinitionsFile definitions,
      @Nullable ShopWebhooks webhooks) {
    this.api = new DemoApi(nodes.stream().map(DemoNode::endpoint).toList());
    this.enforce = enforce;
    this.definitions = definitions;
    this.webhooks = webhooks;
  }

  /** Returns whether the cluster enforces access control, perhaps since an earlier run. */
  boolean isEnforced() {
    return enforced;
  }

  boolean hasSampleData() {
    return webhooks != null;
  }

  /** Returns the root key, or null if the demo has none. */
  @Nullable String rootKey() {
    return rootKey;
  }

  /** Returns whether a node is ready. If a step of time holds it back, tries to accept that. */
  boolean isReady(DemoNode node, Path directory, Consumer<String> say) {
    if (!(new ApiClient(List.of(node.endpoint())).call(ApiCall.get("/health/readiness"))
        instanceof ApiResult.Response response)) {
      return false;
    }
    if (!response.succeeded() && response.text().contains(HeldTimeWatch.HELD)) {
      acceptTimeStep(directory, say);
    }
    return response.succeeded();
  }

  /** Sets up access. Definitions and sample data need a root key in every access mode. */
  void prepareAccess(Path directory, Consumer<String> say) throws IOException {
    findRootKey(directory, say);
    if (enforce && rootKey != null) {
      api.withKey(rootKey).put("/v1/access", Map.of("mode", "enforce"));
    }
  }

  /** Applies the file of definitions, if there is one. Follows {@link #prepareAccess}. */
  void applyDefinitions() throws DefinitionsException {
    if (definitions != null && rootKey != null) {
      definitions.applyTo(new ApiClient(api.withKey(rootKey).endpoints()));
    }
  }

  /**
   * Tries to accept the step of replicated time that a long stop has caused. Until then, no node
   * becomes ready. Repeated calls report a success and a failure only once.
   */
  void acceptTimeStep(Path directory, Consumer<String> say) {
    if (stepAccepted) {
      return;
    }
    try {
      if (rootKey == null && api.needsKey()) {
        findRootKey(directory, say);
      }
      DemoApi operator = rootKey == null ? api : api.withKey(rootKey);
      operator.post("/v1/cluster/time/accept", Map.of("time", Instant.now().toString()));
      stepAccepted = true;
      say.accept("the demo was stopped for a long time; its time has advanced to this machine's");
    } catch (IOException e) {
      if (!stepFailureReported) {
        stepFailureReported = true;
        say.accept(
            "the cluster's time is held after a long stop (%s); run 'tidemark cluster time accept --endpoints %s' with a root key, or start the demo with --access"
                .formatted(e.getMessage(), api.endpoints().getFirst()));
      }
    }
  }

  /** Reads the saved root key if one is needed, and creates one if the options need it. */
  private void findRootKey(Path directory, Consumer<String> say) throws IOException {
    Path file = directory.resolve("root.key");
    enforced = enforce || api.needsKey();
    boolean needed = enforce || definitions != null || hasSampleData();
    rootKey = enforced || needed ? savedRootKey(file) : null;
    if (rootKey == null && needed) {
      rootKey = createRootKey(file);
      say.accept("created a root key in %s; any earlier root keys are revoked".formatted(file));
    }
  }

  private @Nullable String savedRootKey(Path file) throws IOException {
    String saved = Files.exists(file) ? Files.readString(file).strip() : "";
    return ApiKeyText.parse(saved).isPresent() && api.withKey(saved).canGet("/v1/access")
        ? saved
        : null;
  }

  private String createRootKey(Path file) throws IOException {
    return switch (NewRootKey.create(api.endpoints())) {
      case NewRootKey.Result.Created created -> {
        Files.deleteIfExists(file);
        ApiKeyFile.write(file, ApiKeyText.parse(created.key()).orElseThrow());
        yield created.key();
      }
      case NewRootKey.Result.Refused(Failure failure) ->
          throw new IOException(String.join(" ", failure.lines()));
    };
  }

  /** Fills the cluster and keeps it busy, in the background, if sample data was asked for. */
  void startShop(DemoScreen screen) {
    if (webhooks != null && rootKey != null) {
      SampleShop sample = new SampleShop(api.withKey(rootKey), webhooks.url());
      shop = Thread.ofVirtual().name("tidemark-demo-shop").start(() -> runShop(sample, screen));
    }
  }

  private static void runShop(SampleShop sample, DemoScreen screen) {
    try {
      screen.say("adding sample data");
      Checkout checkout = sample.open(LocalDate.now(ZoneOffset.UTC));
      screen.say("the sample data is ready, and a light load keeps running");
      new ShopLoad(checkout, new Random()).run();
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted()) {
        screen.say(
            "the sample data is incomplete: %s; start the demo again, or with another --data-dir"
                .formatted(e.getMessage()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    if (shop != null) {
      shop.interrupt();
    }
    if (webhooks != null) {
      webhooks.close();
    }
  }
}
