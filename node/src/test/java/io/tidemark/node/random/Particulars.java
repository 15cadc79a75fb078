package io.tidemark.node.random;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import io.tidemark.template.Template;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The series, the date and the link of a document. They are left out where the namespace's rule has
 * no use for them, except in a few careless requests.
 *
 * @param offset how far the date is from now
 * @param corrected chooses the ID that the document corrects; negative for none
 */
record Particulars(String series, Duration offset, boolean dated, boolean careless, int corrected) {
  static Particulars of(Dice dice) {
    return new Particulars(
        dice.series(),
        dice.dateOffset(),
        dice.percent(35),
        dice.percent(3),
        dice.percent(20) ? dice.below(1_000) : -1);
  }

  /** Returns any ID that the tenant has been given, whether or not it is a document, or null. */
  @Nullable DocumentId correctsIn(Cluster cluster, NamespaceKey key) {
    List<DocumentId> ids =
        cluster.ledger.claims(Ledger.Status.ACKNOWLEDGED).stream()
            .filter(claim -> claim.namespace().tenant().equals(key.tenant()))
            .map(claim -> new DocumentId(claim.namespace().name(), claim.id()))
            .toList();
    return corrected < 0 || ids.isEmpty() ? null : ids.get(corrected % ids.size());
  }

  String seriesIn(Cluster cluster, NamespaceKey key) {
    boolean isPrinted = cluster.sequence(key).filter(SequenceRule::hasSeries).isPresent();
    return isPrinted != careless ? series : "";
  }

  @Nullable DocumentDate dateIn(Cluster cluster, NamespaceKey key) {
    Optional<SequenceRule> rule = cluster.sequence(key);
    boolean isUsed =
        rule.filter(of -> of.periods().reset() != Reset.NONE || of.needsDate()).isPresent();
    return dated && (isUsed || careless) ? date(cluster, rule.orElse(SequenceRule.DEFAULT)) : null;
  }

  /** Returns the period of the date, or null if the rule never resets. */
  @Nullable Period period(Cluster cluster, SequenceRule rule) {
    DocumentDate date = date(cluster, rule);
    return rule.periods().reset() == Reset.NONE
        ? null
        : rule.recurrence().periodOf(date.day(), date.hour().orElse(0));
  }

  /** Returns the ID that another system with this rule would have printed for a value. */
  String print(Client client, NamespaceKey key, SequenceRule rule, long value) {
    Template template = rule.compiled();
    return client
        .node()
        .printing
        .of(key.tenant(), key.name(), rule)
        .with(new DocumentDetails(series, date(client.cluster(), rule).toString()))
        .print(
            period(client.cluster(), rule),
            template == null ? value : Math.min(value, template.valueMax()));
  }

  /** Describes what a request to this namespace carries. */
  String describe(Cluster cluster, NamespaceKey key) {
    String given = seriesIn(cluster, key);
    DocumentDate date = dateIn(cluster, key);
    DocumentId corrects = correctsIn(cluster, key);
    return (given.isEmpty() ? "" : " series=" + given)
        + (date == null ? "" : " date=" + date)
        + (corrects == null ? "" : " corrects=" + corrects.namespace() + ":" + corrects.id());
  }

  private DocumentDate date(Cluster cluster, SequenceRule rule) {
    ZonedDateTime time =
        cluster.clock.instant().plus(offset).atZone(ZoneId.of(rule.periods().zone()));
    Template template = rule.compiled();
    boolean needsHour =
        rule.periods().reset() == Reset.HOURLY
            || (template != null && template.printsDocumentHour());
    return new DocumentDate(
        time.toLocalDate(), needsHour ? OptionalInt.of(time.getHour()) : OptionalInt.empty());
  }
}
