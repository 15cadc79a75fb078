package io.tidemark.server;

import io.tidemark.access.Redaction;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.http.edge.RouteTemplates;
import io.tidemark.node.support.outbound.OutboundProxies;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Exports one span per sampled request to an OpenTelemetry collector, as JSON over HTTP (OTLP 1.0).
 * Spans are dropped if the collector is too slow, so requests never wait for it.
 */
final class TraceExport implements AccessLog.Tracing {

  private static final Logger LOG = LoggerFactory.getLogger(TraceExport.class);

  private static final int WAITING_MAX = 10_000;
  private static final int SENT_MAX = 1_000;
  private static final long PAUSE_MILLIS = 1_000;

  private static final int KIND_SERVER = 2;
  private static final int STATUS_ERROR = 2;
  private static final int ERRORS_FROM = 500;
  private static final int HEX = 16;
  private static final Set<String> KNOWN_METHODS =
      Set.of("CONNECT", "DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT", "TRACE");

  private final BlockingQueue<Span> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
  private final JsonMapper mapper = new JsonMapper();
  private final TraceCollector collector;
  private final String node;
  private final AtomicBoolean overflown = new AtomicBoolean();

  private TraceExport(TraceCollector collector, String node) {
    this.collector = collector;
    this.node = node;
  }

  /** Returns whether the URL is usable. User info is rejected because it would not be sent. */
  static boolean isCollector(URI address) {
    return address.getHost() != null
        && address.getUserInfo() == null
        && ("http".equalsIgnoreCase(address.getScheme())
            || "https".equalsIgnoreCase(address.getScheme()));
  }

  /**
   * Starts an exporter that runs until the process exits.
   *
   * @param collector the collector's URL; without a path, OTLP's default path is used
   * @param environment has the headers for the collector
   */
  static TraceExport started(
      URI collector, Map<String, String> environment, String node, OutboundTrust trust) {
    Map<String, String> headers = CollectorHeaders.read(environment, LOG::warn);
    TraceExport export =
        new TraceExport(
            new TraceCollector(collector, headers, trust, OutboundProxies.SYSTEM, Thread::sleep),
            node);
    Thread.ofPlatform().daemon().name("tidemark-traces").start(export::send);
    return export;
  }

  private record Span(
      String method, String uri, int status, String traceparent, Instant end, long nanos) {}

  @Override
  public void onResponse(String method, String uri, int status, long nanos, String traceparent) {
    int flags = Integer.parseInt(traceparent, traceparent.length() - 2, traceparent.length(), HEX);
    if ((flags & 1) == 1
        && !waiting.offer(new Span(method, uri, status, traceparent, Instant.now(), nanos))
        && !overflown.getAndSet(true)) {
      LOG.warn("spans are dropped: more than {} are waiting for the collector", WAITING_MAX);
    }
  }

  private void send() {
    try {
      while (true) {
        List<Span> spans = new ArrayList<>();
        spans.add(waiting.take());
        if (waiting.size() < SENT_MAX) {
          TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        waiting.drainTo(spans, SENT_MAX - 1);
        if (collector.deliver(json(spans)) && waiting.size() < SENT_MAX) {
          overflown.set(false);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String json(List<Span> spans) {
    ObjectNode root = mapper.createObjectNode();
    ObjectNode resource = root.putArray("resourceSpans").addObject();
    ArrayNode about = resource.putObject("resource").putArray("attributes");
    text(about, "service.name", "tidemark");
    text(about, "service.instance.id", node);
    ObjectNode scope = resource.putArray("scopeSpans").addObject();
    scope.putObject("scope").put("name", "io.tidemark");
    ArrayNode all = scope.putArray("spans");
    spans.forEach(span -> write(all.addObject(), span));
    return root.toString();
  }

  /** Writes a span, using OpenTelemetry's semantic conventions for HTTP. */
  private static void write(ObjectNode json, Span span) {
    String[] parent = span.traceparent().split("-", -1);
    int query = span.uri().indexOf('?');
    String path = query < 0 ? span.uri() : span.uri().substring(0, query);
    boolean known = KNOWN_METHODS.contains(span.method());
    Optional<String> route = RouteTemplates.find(span.method(), path);
    long end = ChronoUnit.NANOS.between(Instant.EPOCH, span.end());
    json.put("traceId", parent[1])
        .put("spanId", "%016x".formatted(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE)))
        .put("parentSpanId", parent[2])
        .put("name", (known ? span.method() : "HTTP") + route.map(" "::concat).orElse(""))
        .put("kind", KIND_SERVER)
        .put("startTimeUnixNano", Long.toString(end - span.nanos()))
        .put("endTimeUnixNano", Long.toString(end));
    ArrayNode attributes = json.putArray("attributes");
    text(attributes, "http.request.method", known ? span.method() : "_OTHER");
    if (!known) {
      text(attributes, "http.request.method_original", Redaction.apply(span.method()));
    }
    route.ifPresent(template -> text(attributes, "http.route", template));
    text(attributes, "url.path", Redaction.apply(path));
    attributes
        .addObject()
        .put("key", "http.response.status_code")
        .putObject("value")
        .put("intValue", Integer.toString(span.status()));
    if (span.status() >= ERRORS_FROM) {
      json.putObject("status").put("code", STATUS_ERROR);
    }
  }

  private static void text(ArrayNode attributes, String key, String value) {
    attributes.addObject().put("key", key).putObject("value").put("stringValue", value);
  }
}
