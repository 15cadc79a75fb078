package io.tidemark.node.support.objectstore.s3;

import io.tidemark.node.support.outbound.OutboundProxies;
import io.tidemark.node.support.outbound.ProxyServer;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.Credentials;
import org.apache.hc.client5.http.auth.CredentialsProvider;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

/** Replaces the SDK's rule for proxies with {@link OutboundProxies}. */
final class SdkProxies extends DefaultRoutePlanner
    implements CredentialsProvider, ExecutionInterceptor {

  private static final String PROXY_OF_ROUTE = "tidemark.proxy";
  private static final ExecutionAttribute<URI> SENT_TO = new ExecutionAttribute<>("TidemarkSentTo");

  /** Attached to the failure of a request that used a proxy. */
  private static final class Advice extends Exception {
    private static final long serialVersionUID = 1;

    Advice(ProxyServer proxy) {
      super(OutboundProxies.advice(proxy), null, false, false);
    }
  }

  private final OutboundProxies proxies;

  SdkProxies(OutboundProxies proxies) {
    super(DefaultSchemePortResolver.INSTANCE);
    this.proxies = proxies;
  }

  /** Returns the advice about the proxy that a failed request used, if any. */
  static Optional<String> adviceFor(Throwable failure) {
    return Stream.of(failure.getSuppressed())
        .filter(Advice.class::isInstance)
        .findFirst()
        .map(Throwable::getMessage);
  }

  Apache5HttpClient.Builder configure(Apache5HttpClient.Builder client) {
    return client
        .proxyConfiguration(
            ProxyConfiguration.builder()
                .useSystemPropertyValues(false)
                .useEnvironmentVariableValues(false)
                .build())
        .httpRoutePlanner(this)
        .credentialsProvider(this);
  }

  @Override
  protected @Nullable HttpHost determineProxy(HttpHost target, HttpContext context) {
    ProxyServer proxy = proxies.ofArchive(URI.create(target.toURI())).orElse(null);
    if (proxy == null) {
      return null;
    }
    context.setAttribute(PROXY_OF_ROUTE, proxy);
    return new HttpHost(proxy.host(), proxy.port());
  }

  /** Only the proxy gets its login. */
  @Override
  public @Nullable Credentials getCredentials(AuthScope challenger, HttpContext context) {
    return context.getAttribute(PROXY_OF_ROUTE) instanceof ProxyServer proxy
            && proxy.user() != null
            && proxy.host().equalsIgnoreCase(challenger.getHost())
            && proxy.port() == challenger.getPort()
        ? new UsernamePasswordCredentials(proxy.user(), proxy.password().toCharArray())
        : null;
  }

  @Override
  public void beforeTransmission(Context.BeforeTransmission sent, ExecutionAttributes attributes) {
    attributes.putAttribute(SENT_TO, sent.httpRequest().getUri());
  }

  /** A request that lacked credentials was never sent, so it gets no advice. */
  @Override
  public void onExecutionFailure(Context.FailedExecution failed, ExecutionAttributes attributes) {
    attributes
        .getOptionalAttribute(SENT_TO)
        .flatMap(proxies::ofArchive)
        .ifPresent(proxy -> failed.exception().addSuppressed(new Advice(proxy)));
  }
}
