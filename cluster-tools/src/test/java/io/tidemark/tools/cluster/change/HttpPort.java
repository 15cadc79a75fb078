package io.tidemark.tools.cluster.change;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tidemark.http.HttpServer;
import io.tidemark.http.capacity.ClientLimits;
import io.tidemark.http.console.ConsoleConfig;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.http.resource.cluster.Diagnostics;
import io.tidemark.http.resource.cluster.Release;
import io.tidemark.node.NodeServices;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.service.Admission;
import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An HTTP server that one node after another uses, because it costs more to start than a node. */
final class HttpPort {

  private static final int WAITERS_MAX = 100;
  private static final Queue<HttpPort> UNUSED = new ConcurrentLinkedQueue<>();

  private final HostPort address = new HostPort("127.0.0.1", FreePorts.row(1));
  private volatile @Nullable NodeServices node;
  private @Nullable HttpServer server;

  private record NoDiagnostics(Map<String, String> configuration, String threads, String log)
      implements Diagnostics {}

  private HttpPort() {}

  static HttpPort take() {
    HttpPort port = UNUSED.poll();
    return port == null ? new HttpPort() : port;
  }

  void giveBack() {
    UNUSED.add(this);
  }

  static void stopUnused() {
    UNUSED.stream().filter(port -> port.server != null).forEach(port -> port.server.stop(0));
    UNUSED.clear();
  }

  HostPort address() {
    return address;
  }

  synchronized void serve(NodeServices next) {
    node = next;
    if (server == null) {
      server = start();
    }
  }

  private HttpServer start() {

    var dependencies =
        new HttpServer.Dependencies(
            forward(NodeServices.class, () -> node),
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
            new Release("test", "test"),
            new NoDiagnostics(Map.of(), "", ""),
            new SecureRandom(),
            InstantSource.system(),
            System::nanoTime,
            ClientLimits.Resources.ofProcess(WAITERS_MAX, false, false).http(),
            TrustedProxies.NONE);
    try {
      return HttpServer.start(
          dependencies, address, null, CorsPolicy.NONE, new ConsoleConfig(true));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns a view of the current node. The server keeps the {@link Admission} that it is given.
   */
  private <T> T forward(Class<T> type, Supplier<T> target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              try {
                return method.getReturnType() == Admission.class
                    ? forward(Admission.class, () -> node.admission())
                    : method.invoke(target.get(), arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
