package io.tidemark.server;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tidemark.findings.Diagnosis;
import io.tidemark.findings.FindingMeters;
import io.tidemark.findings.HttpsCertificate;
import io.tidemark.http.HttpServer;
import io.tidemark.http.capacity.ClientLimits;
import io.tidemark.http.console.ConsoleConfig;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.OwnHosts;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.http.resource.cluster.Release;
import io.tidemark.node.IssuerNode;
import io.tidemark.node.Node;
import io.tidemark.node.NodeServices;
import io.tidemark.node.cluster.process.Build;
import io.tidemark.node.cluster.process.ElapsedTime;
import io.tidemark.node.config.ClientPorts;
import io.tidemark.node.config.ConfigReport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.IssuerConfig;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.support.schedule.Recurring;
import io.tidemark.redis.RedisServer;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** A node together with its HTTP and Redis servers. */
public final class ServingMember implements Member {

  /** How long in-flight HTTP requests may continue after the node has drained. */
  private static final long HTTP_DRAIN_MILLIS_MAX = 1_000;

  private final RunningNode node;
  private final HttpServer http;
  private final @Nullable RedisServer redis;
  private final JvmGcMetrics gc;
  private final TrustedProxies proxies;

  /**
   * What members and issuers have in common.
   *
   * @param addresses those under which others know this node or its cluster
   * @param values for diagnostics
   */
  private record Setup(
      ClientPorts ports, List<HostPort> addresses, NodeLimits limits, Map<String, String> values) {

    CorsPolicy corsPolicy() {
      Set<String> names = new HashSet<>(ports.trustedProxies().hosts());
      names.add(ports.http().host());
      addresses.forEach(address -> names.add(address.host()));
      return new CorsPolicy(
          ports.corsOrigins(), new OwnHosts(names, ports.http().port(), ports.tls() != null));
    }
  }

  private interface Launch {
    RunningNode start(HttpServer http) throws StartRefusedException, InterruptedException;
  }

  private interface RunningNode {
    boolean drain(Runnable closePorts);
  }

  private ServingMember(
      RunningNode node,
      HttpServer http,
      @Nullable RedisServer redis,
      JvmGcMetrics gc,
      TrustedProxies proxies) {
    this.node = node;
    this.http = http;
    this.redis = redis;
    this.gc = gc;
    this.proxies = proxies;
  }

  /**
   * Starts a member. HTTP starts first, so that the node can report that it is waiting for peers.
   */
  public static Member start(NodeConfig config) throws StartRefusedException, InterruptedException {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Node node =
        new Node(
            config, registry, new ProcessHalt(), InstantSource.system(), ElapsedTime.ofMachine());

    return start(
        new Setup(
            config.ports(),
            List.copyOf(config.peers().values()),
            config.limits(),
            ConfigReport.values(config)),
        registry,
        node,
        http -> {
          node.run();
          ScheduledExecutorService checks = exportFindings(registry, node, http.certificate());
          return closePorts -> {
            checks.shutdown();
            return node.drain(closePorts);
          };
        });
  }

  /**
   * Starts an issuer, which registers in the background.
   *
   * @param values its settings, for diagnostics
   */
  public static Member startIssuer(IssuerConfig config, Map<String, String> values)
      throws StartRefusedException, InterruptedException {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    IssuerNode node =
        new IssuerNode(
            config, registry, new ProcessHalt(), InstantSource.system(), ElapsedTime.ofMachine());

    return start(
        new Setup(config.ports(), List.of(config.advertisedHttp()), config.limits(), values),
        registry,
        node,
        _ -> {
          node.start();
          return closePorts -> {
            boolean inTime = node.drain();
            closePorts.run();
            return inTime;
          };
        });
  }

  private static Member start(
      Setup setup, PrometheusMeterRegistry registry, NodeServices node, Launch launch)
      throws StartRefusedException, InterruptedException {
    JvmGcMetrics gc = bindProcess(registry);
    TrustedProxies proxies = TrustedProxies.start(setup.ports().trustedProxies(), System::nanoTime);
    HttpServer http = null;
    RedisServer redis = null;
    boolean started = false;
    try {
      http = serve(setup, registry, node, proxies);
      redis = serveRedis(setup, registry, node, proxies);
      RunningNode running = launch.start(http);
      started = true;
      return new ServingMember(running, http, redis, gc, proxies);
    } finally {
      if (!started) {
        if (redis != null) {
          redis.stop();
        }
        if (http != null) {
          http.stop(0);
        }
        proxies.stop();
        gc.close();
      }
    }
  }

  @Override
  public boolean drain() {
    boolean inTime = node.drain(this::closePorts);
    proxies.stop();
    gc.close();
    return inTime;
  }

  private void closePorts() {
    if (redis != null) {
      redis.stop();
    }
    http.stop(HTTP_DRAIN_MILLIS_MAX);
  }

  private static HttpServer serve(
      Setup setup, PrometheusMeterRegistry registry, NodeServices node, TrustedProxies proxies)
      throws StartRefusedException {
    Build build = Build.current();
    HttpServer.Dependencies content =
        new HttpServer.Dependencies(
            node,
            registry,
            new Release(build.version(), build.commit()),
            new ProcessDiagnostics(setup.values()),
            new SecureRandom(),
            InstantSource.system(),
            System::nanoTime,
            resources(setup, node).http(),
            proxies);
    try {
      return HttpServer.start(
          content,
          setup.ports().http(),
          setup.ports().tls(),
          setup.corsPolicy(),
          new ConsoleConfig(setup.ports().console()));
    } catch (IOException e) {
      throw new StartRefusedException(
          StartRefusedException.Kind.CONFLICT, String.valueOf(e.getMessage()), e);
    }
  }

  private static @Nullable RedisServer serveRedis(
      Setup setup, PrometheusMeterRegistry registry, NodeServices node, TrustedProxies proxies)
      throws StartRefusedException {
    HostPort address = setup.ports().redis();
    if (address == null) {
      return null;
    }
    try {
      return RedisServer.start(
          new RedisServer.Dependencies(
              node,
              registry,
              new SecureRandom(),
              System::nanoTime,
              resources(setup, node).redis(),
              proxies),
          address,
          setup.ports().tls());
    } catch (IOException e) {
      throw new StartRefusedException(
          StartRefusedException.Kind.CONFLICT, String.valueOf(e.getMessage()), e);
    }
  }

  private static ClientLimits.Resources resources(Setup setup, NodeServices node) {
    return ClientLimits.Resources.ofProcess(
        setup.limits().getInt(Limit.WAITERS_MAX),
        node.forwarding() != null,
        setup.ports().redis() != null);
  }

  private static ScheduledExecutorService exportFindings(
      PrometheusMeterRegistry registry, NodeServices node, HttpsCertificate https) {
    FindingMeters meters =
        new FindingMeters(
            registry,
            caller -> Diagnosis.of(node, https, InstantSource.system(), caller),
            System::nanoTime);
    ScheduledExecutorService checks =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("tidemark-findings").factory());
    Recurring.run(
        checks,
        "check the cluster",
        FindingMeters.REFRESH_MILLIS,
        () -> {
          try {
            meters.refresh();
          } catch (RuntimeException e) {
            if (!checks.isShutdown()) { // Otherwise the node has closed what the checks read.
              throw e;
            }
          }
        });
    return checks;
  }

  private static JvmGcMetrics bindProcess(PrometheusMeterRegistry registry) {
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    JvmGcMetrics gc = new JvmGcMetrics();
    gc.bindTo(registry);
    return gc;
  }
}
