package io.tidemark.http.api.cluster;

import io.tidemark.http.json.ApiJson;
import io.tidemark.node.operate.ClusterObservation.IssuerStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An issuer that has a lease. One that was killed is listed until its lease expires.
 *
 * @param name the issuer's name, which several processes may share
 * @param incarnation identifies the process
 * @param httpAddress the address for HTTP clients
 * @param zone its availability zone
 * @param version the release that it runs
 * @param startedAt when it registered
 * @param leaseExpiresAt when its lease expires unless it is renewed
 */
public record IssuerProcess(
    String name,
    long incarnation,
    String httpAddress,
    @Nullable String zone,
    String version,
    Instant startedAt,
    Instant leaseExpiresAt) {

  static IssuerProcess of(IssuerStatus issuer) {
    return new IssuerProcess(
        issuer.name().value(),
        issuer.incarnation().value(),
        issuer.httpAddress(),
        ApiJson.emptyToNull(issuer.zone()),
        issuer.version(),
        Instant.ofEpochMilli(issuer.startedMillis()),
        Instant.ofEpochMilli(issuer.leaseEndMillis()));
  }
}
