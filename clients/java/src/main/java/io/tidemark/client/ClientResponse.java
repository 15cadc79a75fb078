package io.tidemark.client;

/**
 * An HTTP response. Absent headers are empty.
 *
 * @param leads the header {@link LeaderGuess#HEADER}
 * @param retryAfter the header {@code Retry-After}
 */
record ClientResponse(int status, String body, String leads, String retryAfter) {

  JsonObject json() throws MalformedResponseException {
    return JsonObject.parse(body);
  }
}
