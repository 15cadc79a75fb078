package io.tidemark.http.api.search;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.id.IdReading;
import io.tidemark.http.api.register.CorrectingDocument;
import io.tidemark.http.api.register.Document;
import io.tidemark.http.json.ApiNames;
import io.tidemark.layout.CopiedText;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.operate.search.NumberStatus;
import io.tidemark.node.operate.search.Rank;
import io.tidemark.node.operate.search.SearchService;
import io.tidemark.node.operate.search.SearchService.Match;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.transaction.TransactionStatus;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says in plain sentences what a match is. Times and principals are left to the client to format.
 */
final class Summaries {

  private static final int LISTED_MAX = 5;
  private static final String AMBIGUOUS = "Several layouts fit, so give the namespace to be sure. ";

  private Summaries() {}

  static String of(SearchService.Ranked ranked) {
    String summary =
        switch (ranked.match()) {
          case Match.OfDocument found ->
              document(Document.of(found.document()), found.document().transaction());
          case Match.OfNumber found -> number(found.namespace(), found.number());
          case Match.OfId found
              when found.reading().meant() instanceof Reading.Timestamp timestamp ->
              timestamp(timestamp, found.isAmbiguous());
          case Match.OfId found ->
              found.reading().meant() instanceof Reading.Snowflake snowflake
                  ? snowflake(snowflake, found.isAmbiguous())
                  : id(IdReading.of(found.reading()));
          case Match.OfTransaction found -> transaction(found.transaction());
          case Match.OfRequest found -> "Request %s caused events".formatted(found.id());
          case Match.OfNamespace found -> "%s is a namespace".formatted(found.namespace());
          case Match.OfKey found ->
              "%s is an API key%s".formatted(found.principal(), note(found.name()));
        };
    return ranked.rank() == Rank.LONGER_NAME ? "The text may be cut off. " + summary : summary;
  }

  private static String document(Document document, String transaction) {
    StringBuilder text = new StringBuilder(document.id()).append(" was issued");
    if (!document.ref().isEmpty()) {
      text.append(" for ").append(document.ref());
    } else if (!transaction.isEmpty()) {
      text.append(" in transaction ").append(transaction);
    }
    if (document.state().equals(ApiNames.of(DocumentService.State.CANCELLED))) {
      text.append(", and cancelled").append(note(document.reason()));
    }
    if (document.corrects() != null) {
      text.append(". It corrects ").append(document.corrects());
    }
    if (!document.corrections().isEmpty()) {
      text.append(". It is corrected by ")
          .append(list(CorrectingDocument.marked(document.corrections())));
    }
    return text.toString();
  }

  private static String number(NamespaceName namespace, NumberStatus number) {
    String id =
        CopiedText.isDigits(number.id())
            ? "Number %s of %s".formatted(number.id(), namespace)
            : number.id();
    String latest = number.latest().isEmpty() ? "" : ". The latest is " + number.latest();
    return id
        + switch (number.place()) {
          case BEYOND_MARK -> " was never issued" + latest;
          case BEYOND_PAST_MARK -> " was never issued here, nor imported" + latest;
          case OFF_LINE -> " was never issued here: the sequence starts above it, or steps over it";
          case IN_GAP -> " " + gap(Objects.requireNonNull(number.gap()));
          case UNRECORDED -> " may have been issued, but no document is on record for it";
          case HELD ->
              " is not in the restored backup, but may have been issued after it. The namespace is"
                  + " on hold";
        };
  }

  private static String gap(GapService.Gap gap) {
    String transaction = "transaction " + gap.transaction();
    String cause =
        switch (gap.cause()) {
          case "open" -> "is reserved by %s, which is still open".formatted(transaction);
          case "unknown" ->
              "is reserved by %s, whose outcome a restore lost".formatted(transaction);
          case "voided" -> "is missing: %s was voided".formatted(transaction);
          case "expired" -> "is missing: %s expired".formatted(transaction);
          case "cancelled" -> "was cancelled";
          case "raised" -> "is missing: the counter was raised past it";
          case "restored" -> "was skipped by a restore, and may have been issued before it";
          case "external" -> "is among the numbers of the previous system, and was not imported";
          case "not_imported" ->
              "is missing: an import skipped it"
                  + (gap.reason().isEmpty() ? ", and nobody has given a reason" : "");
          default -> "is missing: " + gap.cause();
        };
    return cause + note(gap.reason());
  }

  private static String snowflake(Reading.Snowflake id, boolean isAmbiguous) {
    List<String> namespaces = id.namespaces().stream().map(NamespaceName::value).toList();
    String worker =
        id.isClaimed()
            ? "If this cluster issued it, it is from %s"
                .formatted(id.node().map(node -> "node " + node).orElse("worker " + id.worker()))
            : "No node is known to have had its worker number at its time";
    return "%sThe text is a %s in the %s. %s"
        .formatted(
            isAmbiguous ? AMBIGUOUS : "",
            ApiNames.of(id.kind()),
            namespaces.isEmpty() ? "default layout" : "layout of " + list(namespaces),
            worker);
  }

  private static String timestamp(Reading.Timestamp id, boolean isAmbiguous) {
    return "%sThe text is a timestamp that may be from %s. No document is on record for it"
        .formatted(
            isAmbiguous ? AMBIGUOUS : "",
            list(id.namespaces().stream().map(NamespaceName::value).toList()));
  }

  private static String id(IdReading id) {
    IdReading.TransactionOfId transaction = id.transaction();
    if (transaction != null) {
      return "This ID belongs to transaction %s, which is %s"
          .formatted(transaction.id(), transaction.state());
    }
    if (id.state() != null || id.range() != null) {
      return "This ID is from a namespace that was deleted";
    }
    return "invalid".equals(id.check())
        ? "The check digits are wrong, so this ID was mistyped"
        : "The text has the form of an ID of kind %s, which doesn't prove that it was issued"
            .formatted(id.kind());
  }

  private static String transaction(TransactionStatus status) {
    List<String> ids = status.numbers().stream().flatMap(each -> each.ids().stream()).toList();
    String numbers = (ids.size() == 1 ? ". Its number is " : ". Its numbers are ") + list(ids);
    return "Transaction %s is %s%s%s"
        .formatted(
            status.id(),
            ApiNames.of(status.state()),
            note(status.reason()),
            ids.isEmpty() ? "" : numbers);
  }

  private static String note(@Nullable String text) {
    return text == null || text.isBlank() ? "" : " (%s)".formatted(text);
  }

  private static String list(List<String> ids) {
    return ids.size() <= LISTED_MAX
        ? String.join(", ", ids)
        : "%s and %d more"
            .formatted(String.join(", ", ids.subList(0, LISTED_MAX)), ids.size() - LISTED_MAX);
  }
}
