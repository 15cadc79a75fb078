package io.tidemark.http.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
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
 */
public record LoggedRequest(
    Instant time,
    String requestId,
    @Nullable String principal,
    String method,
    String path,
    long status,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long micros) {}
