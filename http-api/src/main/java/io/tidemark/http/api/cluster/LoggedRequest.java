package io.tidemark.http.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request that the node has served.
 *
 * @param time when the response was sent
 * @param requestId the value of the {@code X-Request-Id} header
 * @param principal the caller
 * @param method the HTTP method
 * @param path the path, without the query
 * @param status the HTTP status
 * @param micros how long it took
 * @param tenant the tenant that a request for IDs acted in
 * @param namespace the namespace of a request for IDs
 * @param waitMicros how long a request for IDs waited for each of queue, access, lookup,
 *     reservation, leader, log and voter
 */
public record LoggedRequest(
    Instant time,
    String requestId,
    @Nullable String principal,
    String method,
    String path,
    long status,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long micros,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String tenant,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String namespace,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, Long> waitMicros) {}
