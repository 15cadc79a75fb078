package io.tidemark.client;

/**
 * The result of an import.
 *
 * @param imported how many documents were new
 * @param unchanged how many were already recorded, which includes those of a request whose response
 *     was lost
 */
public record ImportResult(long imported, long unchanged) {

  ImportResult plus(JsonObject response) throws MalformedResponseException {
    return new ImportResult(
        imported + response.number("imported"), unchanged + response.number("unchanged"));
  }
}
