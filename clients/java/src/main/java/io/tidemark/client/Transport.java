package io.tidemark.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The threads, credentials and connections that a client's calls share. */
final class Transport {
  private final ExecutorService executor =
      Executors.newCachedThreadPool(daemons("tidemark-client-"));
  private final List<CallListener> listeners = new CopyOnWriteArrayList<>();
  private final Credentials credentials;
  private final Sender sender;

  Transport(Credentials credentials, Function<Executor, Sender> sender) {
    this.credentials = credentials;
    this.sender = sender.apply(executor);
  }

  /** Creates a transport over HTTP; without a TLS context, it uses the JDK's default. */
  static Transport http(Credentials credentials, @Nullable SSLContext tls) {
    return new Transport(credentials, threads -> new HttpSender(threads, tls));
  }

  static ThreadFactory daemons(String prefix) {
    return Thread.ofPlatform().name(prefix, 1).daemon().factory();
  }

  Credentials credentials() {
    return credentials;
  }

  /** Returns the live list of listeners, which is thread-safe. */
  List<CallListener> listeners() {
    return listeners;
  }

  /** Returns whether requests leave this process, unlike those of a fake. */
  boolean isRemote() {
    return sender instanceof HttpSender;
  }

  /** Returns the executor for callers' callbacks, which may block. */
  ExecutorService executor() {
    return executor;
  }

  /** Runs a task on that executor after a delay. */
  void later(long millis, Runnable task) {
    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, executor).execute(task);
  }

  /** Sends a request to a node. The timeout covers the whole response, including its body. */
  CompletableFuture<ClientResponse> send(
      Node node, ClientRequest call, String credential, long millisMax) {
    // HttpRequest's own timeout only covers the response headers.
    return sender.send(node, call, credential).orTimeout(millisMax, TimeUnit.MILLISECONDS);
  }

  /** Sends a health check. A gateway may want the key for it, but no provider is called. */
  CompletableFuture<ClientResponse> probe(Node node, ClientRequest call, long millisMax) {
    String key = credentials instanceof Credentials.Fixed ? credentials.get(millisMax).join() : "";
    return send(node, call, key, millisMax);
  }
}
