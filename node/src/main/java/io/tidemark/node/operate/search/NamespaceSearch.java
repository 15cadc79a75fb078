package io.tidemark.node.operate.search;

import io.tidemark.access.Permission;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Register;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.layout.CopiedText;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.namespace.decode.Reading.Owner;
import io.tidemark.node.operate.search.NumberStatus.Place;
import io.tidemark.node.operate.search.SearchService.Match;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.service.request.Caller;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Looks a text up as an ID, a ref and a document's number. No index spans the namespaces for the
 * last two, so each namespace costs a point lookup. Used by one thread, within one read.
 */
final class NamespaceSearch {

  private static final int NAMESPACES_MAX = 200_000;

  /** Lookups of a ref; each form of the text needs one in each namespace. */
  private static final int REFS_MAX = 200_000;

  /** Namespaces with whose rule the text is decoded. */
  private static final int RULES_MAX = 5_000;

  /** Namespaces in which similar texts are looked for. */
  private static final int SIMILAR_NAMESPACES_MAX = 1_000;

  /** Samples and lookups for similar refs. */
  private static final int SIMILAR_REFS_MAX = 20_000;

  private final Scope scope;
  private final View view;
  private final Caller caller;
  private final Ranking ranking;
  private final String text;
  private final String unwrapped;
  private final boolean isNumber;
  private final boolean isUuid;
  private final Map<String, RequestHash> refs = new LinkedHashMap<>();
  private final TemplateSieve sieve;
  private final NumberSearch numbers;

  private final Effort namespaces = new Effort(NAMESPACES_MAX);
  private final Effort refLookups = new Effort(REFS_MAX);
  private final Effort rules = new Effort(RULES_MAX);
  private final Effort similarRefs = new Effort(SIMILAR_REFS_MAX);

  private final List<NamespaceRecord> readable = new ArrayList<>();
  private final List<NamespaceRecord> snowflakes = new ArrayList<>();
  private final List<NamespaceRecord> timestamps = new ArrayList<>();
  private final Set<String> transactions = new LinkedHashSet<>();

  /**
   * Prepares a search.
   *
   * @param forms the text as it was pasted, and then with less and less around it
   */
  NamespaceSearch(Scope scope, Ranking ranking, List<String> forms) {
    this.scope = scope;
    this.view = scope.view();
    this.caller = scope.caller();
    this.ranking = ranking;
    this.text = forms.getFirst();
    this.unwrapped = forms.getLast();
    this.isNumber = CopiedText.isDigits(unwrapped);
    this.isUuid = UuidRendering.parseAny(unwrapped).isPresent();
    this.sieve = new TemplateSieve(forms);
    this.numbers = new NumberSearch(scope, ranking, Words.of(unwrapped).withoutFillers());
    forms.forEach(form -> refs.put(form, RefKey.hashOf(form)));
  }

  /** Searches one namespace, if it exists. */
  void within(NamespaceName name) {
    NamespaceRecord namespace = scope.namespace(name);
    if (namespace != null) {
      byRef(namespace);
      if (scope.mayRead(namespace)) {
        byRule(namespace);
        byNumber(namespace);
        keepForSimilar(namespace);
      }
    }
  }

  /** Searches the namespaces of the caller's tenant. */
  void everywhere() {
    boolean mayRead = caller.may(Permission.READ, null);
    if (mayRead) {
      scope.decoding().byFormat(view, caller, text).forEach(this::addByFormat);
    } else if (!caller.may(Permission.ISSUE, null)) {
      return;
    }
    NamespaceRecord.scanTenant(
        view,
        caller.tenant(),
        (_, namespace) -> {
          // A sequence that isn't frozen has issued nothing, which matters only if it is
          // gapless.
          if (namespace.isFrozen() || namespace.isGapless()) {
            search(namespace);
          }
          return ranking.hasRoom() && namespaces.take();
        });
    if (mayRead) {
      byLayouts();
    }
  }

  private void search(NamespaceRecord namespace) {
    byRef(namespace);
    if (scope.mayRead(namespace)) {
      if ((namespace.rule().sequence() != null
              && !SeriesCounters.areIn(namespace)
              && sieve.passes(namespace)
              && rules.take())
          || isRegistered(namespace)) {
        byRule(namespace);
      }
      if (namespace.rule().form() instanceof Form.LaidOut) {
        snowflakes.add(namespace);
      } else if (namespace.rule().kind() == Kind.TIMESTAMP) {
        timestamps.add(namespace);
      }
      byNumber(namespace);
      keepForSimilar(namespace);
    }
  }

  /**
   * Finds what the format doesn't lead to. A UUID lacks the prefix under which its TypeID is
   * indexed, and a timestamp looks like any number.
   */
  private boolean isRegistered(NamespaceRecord namespace) {
    Kind kind = namespace.rule().kind();
    if (!((isUuid && kind == Kind.TYPEID) || (isNumber && kind == Kind.TIMESTAMP))
        || !rules.take()) {
      return false;
    }
    Reading reading = scope.reading(namespace, text);
    return reading != null && ReadingParts.of(text, reading).owner() != null;
  }

  private void keepForSimilar(NamespaceRecord namespace) {
    if (!namespace.deleted() && readable.size() < SIMILAR_NAMESPACES_MAX) {
      readable.add(namespace);
    }
  }

  /**
   * Looks for what resembles the text, in the namespaces that were searched for the text itself.
   */
  void similar() {
    for (NamespaceRecord namespace : readable) {
      bySimilarRef(namespace);
      if (!isNumber) {
        numbers.in(namespace);
      }
    }
  }

  /** Returns the ids of the transactions whose UUID the text spells in some way. */
  Set<String> transactions() {
    return transactions;
  }

  boolean isComplete() {
    return sieve.isComplete()
        && numbers.isComplete()
        && !namespaces.isExceeded()
        && !refLookups.isExceeded()
        && !rules.isExceeded();
  }

  private void addByFormat(Reading reading) {
    Owner owner = ReadingParts.of(text, reading).owner();
    if (owner == null) {
      // Every number has the form of a sequence's value and of a snowflake, so that says little.
      if (!(reading.meant() instanceof Reading.Value
          || reading.meant() instanceof Reading.Snowflake)) {
        ranking.add(Rank.FORM, new Match.OfId(null, reading));
      }
    } else if (owner.namespace().isPresent()) {
      byRule(Objects.requireNonNull(scope.namespace(owner.namespace().get())));
    } else {
      owner.transaction().ifPresent(transaction -> transactions.add(transaction.id()));
    }
  }

  /** Adds the readings that the nodes may have issued or, if there are none, the plausible ones. */
  private void byLayouts() {
    List<Reading> stamped = scope.decoding().asTimestamp(view, timestamps, text);
    List<Reading> plausible = scope.decoding().byLayouts(view, snowflakes, text);
    List<Reading> claimed = plausible.stream().filter(each -> snowflake(each).isClaimed()).toList();
    List<Reading> best = claimed.isEmpty() && stamped.isEmpty() ? plausible : claimed;
    boolean isAmbiguous = best.size() + stamped.size() > 1;
    for (Reading reading : stamped) {
      Reading.Timestamp timestamp = (Reading.Timestamp) reading.meant();
      ranking.add(
          Rank.SNOWFLAKE,
          weight(Existence.CERTAIN, timestamp.time()),
          new Match.OfId(timestamp.namespace().orElse(null), reading, isAmbiguous));
    }
    for (Reading reading : best) {
      Reading.Snowflake snowflake = snowflake(reading);
      boolean isShort =
          ReadingParts.of(text, reading).id().length() < Reading.Snowflake.DIGITS_USUAL_MIN;
      Rank ofClaimed = isShort ? Rank.SHORT_SNOWFLAKE : Rank.SNOWFLAKE;
      ranking.add(
          snowflake.isClaimed() ? ofClaimed : Rank.FORM,
          weight(existence(snowflake), snowflake.time()),
          new Match.OfId(snowflake.namespace().orElse(null), reading, isAmbiguous));
    }
  }

  /** Whether a namespace existed at the time that its layout reads in an ID. */
  private enum Existence {
    UNLIKELY,
    UNKNOWN,
    CERTAIN
  }

  /** Only the last change of a namespace has a time. An ID's is rounded down to its tick. */
  private Existence existence(Reading.Snowflake id) {
    long millis = id.time().toEpochMilli() + SnowflakeLayout.TIME_UNIT_MILLIS_MAX;
    return id.namespaces().stream()
        .map(name -> Objects.requireNonNull(scope.namespace(name)))
        .map(each ->
            each.changedMillis() <= millis
                ? Existence.CERTAIN
                : each.isUnchanged(view) ? Existence.UNLIKELY : Existence.UNKNOWN)
        .max(Comparator.naturalOrder())
        .orElse(Existence.UNKNOWN);
  }

  /** Among readings that are equally likely, the latest comes first. */
  private static long weight(Existence existence, Instant time) {
    long base =
        switch (existence) {
          case UNLIKELY -> Long.MIN_VALUE / 2;
          case UNKNOWN -> 0;
          case CERTAIN -> Long.MAX_VALUE / 2;
        };
    return base + time.toEpochMilli();
  }

  private static Reading.Snowflake snowflake(Reading reading) {
    return (Reading.Snowflake) reading.meant();
  }

  private void byRef(NamespaceRecord namespace) {
    if (refLookups.isExceeded()
        || namespace.deleted()
        || !(scope.mayRead(namespace) || caller.may(Permission.ISSUE, namespace.name()))) {
      return;
    }
    refs.forEach((ref, hash) -> {
      RefKey key = new RefKey(namespace.tenant(), namespace.number(), hash);
      if (refLookups.take() && view.table(RefRecord.TABLE).get(key) != null) {
        addRef(namespace, ref, Rank.EXACT);
      }
    });
  }

  private void bySimilarRef(NamespaceRecord namespace) {
    List<String> samples = new ArrayList<>();
    view.table(RefRecord.TABLE)
        .scanUnordered(
            new RefKey(namespace.tenant(), namespace.number(), RequestHash.LOWEST),
            null,
            key ->
                key.tenant().equals(namespace.tenant())
                    && key.namespaceNumber() == namespace.number(),
            (_, row) ->
                similarRefs.take()
                    && samples.add(row.ref())
                    && samples.size() < Spellings.SAMPLES_MAX);
    if (!samples.isEmpty()) {
      Spellings spellings = new Spellings(unwrapped);
      samples.forEach(spellings::learn);
      spellings.forEach((ref, rank) -> {
        if (similarRefs.take()) {
          addRef(namespace, ref, rank);
        }
      });
    }
  }

  private void addRef(NamespaceRecord namespace, String ref, Rank rank) {
    Document entry = Register.byRef(view, namespace, ref);
    // The hash of an erased ref remains, but must not lead to the document.
    if (entry != null && !entry.ref().isEmpty()) {
      ranking.add(rank, scope.match(namespace, scope.document(namespace, entry, 0)));
    }
  }

  /** Without a template, a bare number is the whole ID, which {@link #byRule} finds. */
  private void byNumber(NamespaceRecord namespace) {
    if (isNumber && hasTemplate(namespace)) {
      numbers.in(namespace);
    }
  }

  private static boolean hasTemplate(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null && rule.template() != null;
  }

  private void byRule(NamespaceRecord namespace) {
    Reading reading = scope.reading(namespace, text);
    if (reading == null) {
      return;
    }
    ReadingParts parts = ReadingParts.of(text, reading);
    Reading.Value number = parts.number();
    if (number != null && !namespace.deleted() && !parts.hasWrongCheckDigits()) {
      addValue(namespace, number.value(), parts, reading);
    } else if (parts.owner() == null
        || namespace.deleted()
        || !addRegistered(namespace, parts.id(), reading)) {
      boolean isKnown = parts.owner() != null || parts.origin().isPresent();
      Rank ofNumber = isKnown ? Rank.KNOWN_NUMBER : Rank.UNLIKELY;
      Rank ofId = isKnown ? Rank.KNOWN_ID : Rank.FORM;
      ranking.add(
          number != null && isBare(namespace, parts) ? ofNumber : ofId,
          new Match.OfId(namespace.name(), reading));
    }
  }

  /** Returns whether the text is a number that any other sequence could have as well. */
  private boolean isBare(NamespaceRecord namespace, ReadingParts parts) {
    Reading.Value number = parts.number();
    return !hasTemplate(namespace)
        || (isNumber
            && (!parts.id().equals(unwrapped)
                || (number != null && unwrapped.equals(Long.toString(number.value())))));
  }

  private void addValue(
      NamespaceRecord namespace, long value, ReadingParts parts, Reading reading) {
    NumberLine line =
        new NumberLine(scope, namespace, parts.series(), new PeriodLabel(parts.period()));
    DocumentService.Document document = line.document(value);
    if (document == null) {
      NumberStatus number = line.status(value, parts.id());
      ranking.add(
          rank(namespace, line, parts, number),
          line.mark(),
          new Match.OfNumber(namespace.name(), number, reading));
    } else if (parts.owner() != null) {
      ranking.add(Rank.EXACT, new Match.OfDocument(namespace.name(), document, reading));
    } else {
      // The text has the document's number, but another date, series or template.
      ranking.add(Rank.DESCRIBED_NUMBER, scope.match(namespace, document));
    }
  }

  private Rank rank(
      NamespaceRecord namespace, NumberLine line, ReadingParts parts, NumberStatus number) {
    boolean isKnown = number.place() == Place.IN_GAP || parts.origin().isPresent();
    if (isBare(namespace, parts)) {
      return isKnown ? Rank.KNOWN_NUMBER : NumberSearch.rankOfGuess(namespace, number, true);
    }
    if (isKnown) {
      return Rank.KNOWN_ID;
    }
    // Any word passes for a series, also the first of "order 9004".
    boolean isCertain =
        parts.series().isEmpty() || (Lines.areBySeries(namespace) && line.isOfKnownSeries());
    return isCertain ? Rank.UNKNOWN_ID : Rank.UNLIKELY;
  }

  /** Adds the document of an ID that is not from a sequence, and returns whether it has one. */
  private boolean addRegistered(NamespaceRecord namespace, String id, Reading reading) {
    for (Register.Owner owner : Register.byId(view, caller.tenant(), id)) {
      Document entry = owner.document();
      if (entry != null && owner.namespace().name().equals(namespace.name())) {
        ranking.add(
            Rank.EXACT,
            new Match.OfDocument(
                namespace.name(),
                scope.document(namespace, entry, entry.ids().indexOf(id)),
                reading));
        return true;
      }
    }
    return false;
  }
}
