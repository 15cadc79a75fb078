package io.tidemark.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The source of a client's bearer token. */
sealed interface Credentials {
  Credentials NONE = new Fixed("");

  /** Returns the current value, which is empty if there is none. */
  CompletableFuture<String> get(long millisMax);

  private static String checked(String key) {
    String stripped = key.strip(); // A key read from a file ends in a newline.
    // The JDK would reject an invalid character later, with a message that quotes the key.
    if (!stripped.chars().allMatch(c -> c >= ' ' && c <= '~')) {
      throw new IllegalArgumentException(
          "the API key has a line break or another character that no key has; give the key only");
    }
    return stripped;
  }

  /** A key that never changes. */
  final class Fixed implements Credentials {
    private final String key;

    Fixed(String key) {
      this.key = checked(key);
    }

    @Override
    public CompletableFuture<String> get(long millisMax) {
      return CompletableFuture.completedFuture(key);
    }
  }

  /** Calls a provider on a bounded pool, because it may hang and ignore interrupts. */
  final class Provided implements Credentials {
    private static final int THREADS_MAX = 8;

    private final CredentialProvider provider;
    private final ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            THREADS_MAX,
            THREADS_MAX,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Transport.daemons("tidemark-credentials-"));

    Provided(CredentialProvider provider) {
      this.provider = provider;
      threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public CompletableFuture<String> get(long millisMax) {
      CompletableFuture<String> value = new CompletableFuture<>();
      FutureTask<Boolean> task = new FutureTask<>(() -> supply(value));
      threads.execute(task);
      var _ =
          value
              .orTimeout(millisMax, TimeUnit.MILLISECONDS)
              .whenComplete((_, failure) -> {
                if (failure != null) {
                  task.cancel(true);
                  threads.remove(task);
                }
              });
      return value;
    }

    private boolean supply(CompletableFuture<String> value) {
      try {
        return value.complete(checked(provider.get()));
      } catch (Exception | Error e) {
        return value.completeExceptionally(e);
      }
    }
  }
}
