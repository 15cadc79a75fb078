package io.tidemark.http.tls;

import io.micronaut.http.ssl.CertificateProvider;
import io.tidemark.node.support.certificate.ReloadRequests;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.node.support.schedule.BlockingIo;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The TLS certificate of the HTTPS or Redis port. Its files are read again at intervals and on
 * request, one read at a time. Only new connections use a new certificate.
 */
public final class ServedCertificate implements CertificateProvider {

  /** The name under which Micronaut looks up this provider. */
  public static final String NAME = "node";

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(ServedCertificate.class);

  /** Keeps a file that hangs off Reactor's shared timer threads. */
  private static final Scheduler READER = Schedulers.fromExecutor(BlockingIo.THREADS);

  private final String protocol;
  private final TlsFiles files;
  private final ReloadRequests requests;
  private final Duration interval;
  private final KeyStore first;
  private volatile List<X509Certificate> served;

  /**
   * Loads the certificate.
   *
   * @param protocol names the port in log messages
   * @throws IllegalArgumentException if the files are unusable
   */
  public ServedCertificate(String protocol, TlsFiles files) {
    this(protocol, files, INTERVAL, ReloadRequests.PROCESS);
  }

  /** Loads the certificate, with other triggers for reloading it. */
  public ServedCertificate(
      String protocol, TlsFiles files, Duration interval, ReloadRequests requests) {
    this.protocol = protocol;
    this.requests = requests;
    this.files = files;
    this.interval = interval;
    TlsFiles.Identity identity = files.identity();
    this.served = identity.chain();
    this.first = identity.keyStore();
  }

  /** Returns when the certificate that new connections get, or a CA in its file, expires. */
  public Instant end() {
    return served.stream()
        .map(one -> one.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  @Override
  public String getName() {
    return NAME;
  }

  @Override
  public Publisher<KeyStore> getKeyStore() {
    return renewals(store -> store).startWith(first);
  }

  /** Returns the certificate and key that the constructor loaded. */
  public KeyStore first() {
    return first;
  }

  /**
   * Returns the later certificates, for one subscriber.
   *
   * @param convert if it throws, the previous certificate stays
   */
  public <T> Flux<T> renewals(Function<KeyStore, T> convert) {
    return Flux.merge(Flux.interval(interval), requested())
        .onBackpressureLatest()
        .concatMap(_ -> Mono.<T>fromCallable(() -> renewed(convert)).subscribeOn(READER));
  }

  private Flux<Long> requested() {
    return Flux.create(sink -> {
      Runnable listener = () -> sink.next(requests.count());
      requests.addListener(listener);
      sink.onDispose(() -> requests.removeListener(listener));
      if (requests.count() > 0) {
        listener.run(); // The request may have come after the first read.
      }
    });
  }

  /**
   * Returns the new certificate, or null if the files are unchanged or unusable. They can be
   * unusable briefly when one is replaced before the other.
   */
  private <T> @Nullable T renewed(Function<KeyStore, T> convert) {
    try {
      TlsFiles.Identity identity = files.identity();
      List<X509Certificate> found = identity.chain();
      if (found.equals(served)) {
        return null;
      }
      T converted = convert.apply(identity.keyStore());
      served = found;
      LOG.info(
          "new {} connections get the new certificate in {}, valid until {}",
          protocol,
          files.certificate(),
          found.getFirst().getNotAfter().toInstant());
      return converted;
    } catch (RuntimeException e) {
      // An exception that escaped would end the stream, and all later reloads with it.
      LOG.warn("the {} certificate stays as it was: {}", protocol, e.getMessage());
      return null;
    }
  }
}
