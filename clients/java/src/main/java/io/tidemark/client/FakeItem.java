package io.tidemark.client;

import java.util.Optional;

/**
 * A checked request for IDs, or an item of a transaction, in {@link FakeTidemark}.
 *
 * @param series empty if there is none
 * @param date empty if there is none
 * @param early whether a transaction takes its numbers at the opening
 */
record FakeItem(
    String namespace,
    long count,
    String series,
    String date,
    Optional<Target> corrects,
    boolean early) {

  /** A document that another one corrects. */
  record Target(String namespace, String id) {}

  static FakeItem read(JsonObject json, int countMax) throws MalformedResponseException {
    String namespace = has(json, "namespace") ? json.text("namespace") : "default";
    FakeFields.checkForm("namespace", namespace, FakeFields.NAME);
    long count =
        has(json, "count") ? FakeFields.inRange("count", json.number("count"), countMax) : 1;
    String date = json.text("date");
    FakeFields.require(
        date.isEmpty() || (date.compareTo("1971") >= 0 && date.compareTo("9999") < 0),
        "date must be from 1971 to 9998");
    String series = json.fields().get("series") instanceof String name ? name : "";
    boolean early = json.text("number_at").equals("reserve");
    return new FakeItem(namespace, count, series, date, target(json, namespace), early);
  }

  /** Unlike an empty field, a null one is absent. */
  static boolean has(JsonObject json, String field) {
    return json.fields().get(field) != null;
  }

  private static Optional<Target> target(JsonObject json, String own)
      throws MalformedResponseException {
    if (!has(json, "corrects")) {
      return Optional.empty();
    }
    String id = FakeFields.printedId("corrects", json.text("corrects"));
    FakeFields.require(!id.isEmpty(), "corrects must not be blank");
    String namespace = has(json, "corrects_namespace") ? json.text("corrects_namespace") : own;
    FakeFields.checkForm("corrects_namespace", namespace, FakeFields.NAME);
    return Optional.of(new Target(namespace, id));
  }

  /** A retry may have another date, and may leave out what the document corrects. */
  boolean repeats(FakeItem first) {
    Optional<Target> target = corrects.or(first::corrects);
    return first.equals(new FakeItem(namespace, count, series, first.date, target, early));
  }
}
