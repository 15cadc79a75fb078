package io.tidemark.node.namespace.decode;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.layout.CopiedText;
import io.tidemark.layout.DecodedId;
import io.tidemark.layout.IdRecognizer;
import io.tidemark.layout.InstanceField;
import io.tidemark.layout.TypeIdText;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.support.ClusterKey;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes IDs, adding what this node's registry knows about them. If a recent commit could change
 * the result, such as a new namespace, the range of a fresh ID or the state of a document, it
 * performs one linearizable read and tries again.
 */
public final class DecodingService {

  private static final long MILLIS_PER_SECOND = 1_000;

  /** The maximum number of namespaces tried when a request names none. */
  private static final int NAMESPACES_TRIED_MAX = 1_000;

  /** What this cluster may have issued comes first, and then what is spelled as it is issued. */
  private static final Comparator<Reading> LIKELIEST_FIRST =
      Comparator.comparing((Reading reading) -> !isOfThisCluster(reading.meant()))
          .thenComparing(DecodingService::isRespelled);

  /** The order in which candidates are returned. */
  private static final List<Kind> KINDS =
      List.of(
          Kind.UUID7,
          Kind.UUID4,
          Kind.ULID,
          Kind.TYPEID,
          Kind.KSUID,
          Kind.OBJECTID,
          Kind.NANOID,
          Kind.SNOWFLAKE,
          Kind.SNOWFLAKE53,
          Kind.SEQUENCE);

  private final ClusterState state;
  private final TemplateDecoding templates;

  public DecodingService(ClusterState state, SequencePrinting printing) {
    this.state = state;
    this.templates = new TemplateDecoding(printing);
  }

  /**
   * The result of decoding against the applied state.
   *
   * @param mismatch why there are no readings; empty if there are some
   * @param mayBeBehind whether fresher state could give a better result
   */
  private record Lookup(List<Reading> readings, String mismatch, boolean mayBeBehind) {}

  /**
   * Decodes an ID with a namespace's rule or, without a namespace, by recognizing its format.
   * Typing and copying variants of an ID are accepted; see {@link Reading.Respelled}.
   *
   * @return all possible interpretations: at least one, and exactly one with a namespace
   */
  public List<Reading> decode(
      RequestContext context, String id, Optional<NamespaceName> namespace) {
    Caller caller = context.caller();
    Optional<Lookup> lookup = lookup(caller, id, namespace, false);
    if (lookup.isEmpty()) {
      state.catchUp();
      lookup = lookup(caller, id, namespace, false);
    } else if (lookup.get().mayBeBehind()) {
      boolean stale = !state.tryCatchUp();
      lookup = lookup(caller, id, namespace, stale);
    }
    if (lookup.isEmpty()) {
      throw new ProblemException(IssuingService.unknown(caller.tenant(), namespace.orElseThrow()));
    }
    if (lookup.get().readings().isEmpty()) {
      throw ProblemException.refused(Problem.Code.ID_INVALID, lookup.get().mismatch());
    }
    return lookup.get().readings();
  }

  /** Returns empty if the applied state has no such namespace. */
  private Optional<Lookup> lookup(
      Caller caller, String id, Optional<NamespaceName> namespace, boolean stale) {
    return state.readLocal(view -> {
      Provenance provenance = new Provenance(new Ownership(view, caller, stale));
      if (namespace.isEmpty()) {
        return Optional.of(anywhere(provenance, readable(view, caller), id));
      }
      NamespaceKey key = new NamespaceKey(caller.tenant(), namespace.get());
      return Optional.ofNullable(view.table(NamespaceRecord.TABLE).get(key))
          .map(stored -> within(provenance, stored, id));
    });
  }

  /** Returns the readable ones among a tenant's first {@link #NAMESPACES_TRIED_MAX} namespaces. */
  private static List<NamespaceRecord> readable(View view, Caller caller) {
    List<NamespaceRecord> all = new ArrayList<>();
    NamespaceRecord.scanTenant(
        view, caller.tenant(), (_, stored) -> all.add(stored) && all.size() < NAMESPACES_TRIED_MAX);
    return all.stream().filter(each -> caller.may(Permission.READ, each.name())).toList();
  }

  /**
   * Returns the plausible readings of a snowflake, with the default layouts and those of the
   * namespaces, in state that the caller has confirmed.
   */
  public List<Reading> byLayouts(View view, List<NamespaceRecord> namespaces, String text) {
    return new SnowflakeDecoding(view).candidates(namespaces, text);
  }

  /**
   * Returns the readings as a timestamp of the namespaces, in state that the caller has confirmed.
   */
  public List<Reading> asTimestamp(View view, List<NamespaceRecord> namespaces, String text) {
    return new TimestampDecoding(view).candidates(namespaces, text);
  }

  /** Decodes by format only, in state that the caller has confirmed. */
  public List<Reading> byFormat(View view, Caller caller, String text) {
    return anywhere(new Provenance(new Ownership(view, caller, false)), List.of(), text).readings();
  }

  /** Decodes with a namespace's rule, in state that the caller has confirmed. */
  public Optional<Reading> byRule(
      View view, Caller caller, NamespaceRecord namespace, String text) {
    return within(new Provenance(new Ownership(view, caller, false)), namespace, text)
        .readings()
        .stream()
        .findFirst();
  }

  /**
   * Decodes with a namespace's rule. Finds nothing if the text could be more than one of its IDs.
   */
  private Lookup within(Provenance provenance, NamespaceRecord namespace, String text) {
    NamespaceRule rule = namespace.rule();
    boolean templated = TemplateDecoding.isTemplated(namespace);
    Set<String> ids =
        templated
            ? TemplateDecoding.spellings(namespace, text)
            : KindSpelling.of(rule.kind(), rule.form(), text);
    List<Reading> readings = new ArrayList<>();
    for (String id : ids) {
      Optional<Reading> reading =
          templated
              ? templates.reading(provenance, namespace, id)
              : recognized(provenance, namespace, id).stream()
                  .filter(read -> isOf(rule, read))
                  .findFirst()
                  .map(read -> owned(provenance, namespace, read, id));
      reading.map(read -> read.of(text, id)).ifPresent(readings::add);
    }
    if (readings.size() == 1) {
      return new Lookup(readings, "", provenance.mayBeBehind());
    }
    long now = provenance.view().cluster().replicatedTimeMillis();
    String mismatch =
        "'%s' %s namespace %s, which issues %s"
            .formatted(
                text,
                readings.isEmpty()
                    ? "is not an ID of"
                    : "could be %s of".formatted(String.join(" or ", ids)),
                namespace.name(),
                ExpectedForm.of(rule, now));
    // The template may just have been changed.
    return new Lookup(List.of(), mismatch, provenance.mayBeBehind() || templated);
  }

  /** Decodes by format, and with the rules of the given namespaces. */
  private Lookup anywhere(Provenance provenance, List<NamespaceRecord> namespaces, String text) {
    List<NamespaceRecord> sequences =
        namespaces.stream()
            .filter(each -> each.rule().sequence() != null && !SeriesCounters.areIn(each))
            .toList();
    List<Reading> readings = new ArrayList<>();
    for (Reading reading : recognized(provenance, null, text)) {
      String id = KindSpelling.of(reading.kind(), null, text).stream().findFirst().orElse(text);
      readings.add(reading.of(text, id));
    }
    // A number may also be an ID whose leading zeros a spreadsheet removed.
    boolean isNumber = CopiedText.isDigits(text);

    List<Reading> printed =
        templates.candidates(provenance, sequences, text, isNumber || readings.isEmpty());
    boolean isId = !readings.isEmpty() || !printed.stream().allMatch(DecodingService::isRespelled);
    if (!isId) {
      for (Kind kind : KINDS) {
        readings.addAll(typed(provenance, kind, text));
      }
    }
    if (!readings.isEmpty()) {
      new SnowflakeDecoding(provenance.view())
          .candidates(namespaces, text).stream()
              .filter(DecodingService::isOfOwnLayout)
              .forEach(readings::add);
    }
    readings.addAll(new TimestampDecoding(provenance.view()).candidates(namespaces, text));
    readings.sort(LIKELIEST_FIRST);
    ulidOfUuid(provenance, text).ifPresent(readings::add);
    readings = new ArrayList<>(withOwners(provenance, sequences, readings, text));
    printed.stream()
        .filter(reading -> isNumber || !isId || !isRespelled(reading))
        .forEach(readings::add);
    return readings.isEmpty()
        ? new Lookup(
            List.of(),
            "'%s' does not have the form of any kind of ID; name the namespace that issued it to learn which form is expected"
                .formatted(text),
            true)
        : new Lookup(readings, "", provenance.mayBeBehind());
  }

  private static boolean isOfOwnLayout(Reading reading) {
    return reading.meant() instanceof Reading.Snowflake snowflake
        && !snowflake.namespaces().isEmpty();
  }

  private static boolean isOfThisCluster(Reading reading) {
    return (reading instanceof Reading.Stamped stamped && stamped.node().isPresent())
        || (reading instanceof Reading.Snowflake snowflake && snowflake.isClaimed())
        || reading instanceof Reading.Timestamp;
  }

  /** Every UUID has the bits of some ULID, so this returns only one that this cluster knows of. */
  private static Optional<Reading> ulidOfUuid(Provenance provenance, String text) {
    return KindSpelling.ulidOfUuid(text)
        .flatMap(id ->
            recognized(provenance, null, id).stream()
                .filter(reading -> isKnownUlid(provenance, reading, id))
                .findFirst()
                .map(reading -> reading.of(text, id)));
  }

  private static boolean isKnownUlid(Provenance provenance, Reading reading, String id) {
    return reading instanceof Reading.Stamped ulid
        && ulid.kind() == Kind.ULID
        && (ulid.node().isPresent() || !provenance.ownership().ofId(Kind.ULID, id).isEmpty());
  }

  /** Adds the owner that an ID has in a namespace. Values of sequences have theirs already. */
  private static Reading owned(
      Provenance provenance, NamespaceRecord namespace, Reading reading, String id) {
    if (reading.kind() == Kind.SEQUENCE) {
      return reading;
    }
    return provenance.ownership().ofId(reading.kind(), id).stream()
        .filter(found -> found.namespace().name().equals(namespace.name()))
        .findFirst()
        .<Reading>map(found -> new Reading.Owned(found.owner(), reading))
        .orElseGet(() -> asTransaction(provenance, reading, id));
  }

  private static Reading asTransaction(Provenance provenance, Reading reading, String id) {
    return Ownership.isUuid(reading.kind())
        ? provenance
            .ownership()
            .ofTransactionId(reading.kind(), id)
            .<Reading>map(owner -> new Reading.Owned(owner, reading))
            .orElse(reading)
        : reading;
  }

  /**
   * Replaces interpretations by format with those of the namespaces that have the ID as a document.
   * A registered snowflake is not also offered as a number of another kind.
   */
  private static List<Reading> withOwners(
      Provenance provenance, List<NamespaceRecord> sequences, List<Reading> readings, String text) {
    List<Reading> all = new ArrayList<>();
    List<Reading> registered = new ArrayList<>();
    boolean isGenerated = false;
    for (Reading reading : readings) {
      String id = reading instanceof Reading.Respelled respelled ? respelled.id() : text;
      Reading meant = reading.meant();
      List<Reading> owned = new ArrayList<>();
      if (meant instanceof Reading.Value number) {
        sequences.stream()
            .filter(namespace -> !TemplateDecoding.isTemplated(namespace))
            .map(namespace -> provenance.reading(namespace, number.value()))
            .filter(Reading.Owned.class::isInstance)
            .forEach(read -> owned.add(read.of(text, id)));
      } else {
        for (Ownership.Found found : provenance.ownership().ofId(meant.kind(), id)) {
          recognized(provenance, found.namespace(), id).stream()
              .filter(read -> read.kind() == meant.kind())
              .forEach(read -> owned.add(new Reading.Owned(found.owner(), read).of(text, id)));
          isGenerated = true;
        }
      }
      registered.addAll(owned);
      all.addAll(
          owned.isEmpty() ? List.of(asTransaction(provenance, meant, id).of(text, id)) : owned);
    }
    return isGenerated ? registered.stream().distinct().toList() : all;
  }

  private static boolean isRespelled(Reading reading) {
    return reading instanceof Reading.Respelled;
  }

  /** Returns the IDs of a kind that a mistyped or reformatted text could stand for. */
  private static List<Reading> typed(Provenance provenance, Kind kind, String text) {
    return KindSpelling.of(kind, null, text).stream()
        .flatMap(id ->
            recognized(provenance, null, id).stream()
                .filter(reading -> reading.kind() == kind)
                .map(reading -> reading.of(text, id)))
        .toList();
  }

  /** Returns the interpretations of the exact text, by its format. */
  private static List<Reading> recognized(
      Provenance provenance, @Nullable NamespaceRecord namespace, String id) {
    return recognition(provenance.view(), namespace).readings(id).stream()
        .map(decoded -> reading(provenance, id, decoded, namespace))
        .toList();
  }

  /** Decodes snowflakes with the namespace's layout, or else with those of the built-in kinds. */
  private static IdRecognizer recognition(View view, @Nullable NamespaceRecord namespace) {
    InstanceField field = new InstanceField(ClusterKey.of(view.cluster().lineage()));
    return namespace != null
            && namespace.rule().form() instanceof Form.LaidOut(SnowflakeRule layout)
        ? new IdRecognizer(field, layout.layout(), layout.layout())
        : new IdRecognizer(field);
  }

  private static boolean isOf(NamespaceRule rule, Reading reading) {
    return reading.kind() == rule.kind()
        && (!(rule.form() instanceof Form.Prefixed(String prefix))
            || (reading instanceof Reading.Stamped stamped
                && stamped.prefix().equals(Optional.of(prefix))));
  }

  private static Reading reading(
      Provenance provenance, String text, DecodedId decoded, @Nullable NamespaceRecord namespace) {
    return switch (decoded) {
      case DecodedId.Uuid7Id id ->
          stamped(provenance, Kind.UUID7, id.millis(), id.counter(), id.incarnation(), text);
      case DecodedId.TypeId(_, var id) ->
          stamped(provenance, Kind.TYPEID, id.millis(), id.counter(), id.incarnation(), text);
      case DecodedId.UlidId id ->
          stamped(provenance, Kind.ULID, id.millis(), id.counter(), id.incarnation(), text);
      case DecodedId.KsuidId id ->
          stamped(provenance, Kind.KSUID, id.millis(), id.counter(), id.incarnation(), text);
      case DecodedId.ObjectId id -> {
        long millis = id.seconds() * MILLIS_PER_SECOND;
        yield stamped(provenance, Kind.OBJECTID, millis, id.counter(), id.incarnation(), text);
      }
      case DecodedId.Uuid4Id _ -> new Reading.Random(Kind.UUID4);
      case DecodedId.NanoId _ -> new Reading.Random(Kind.NANOID);
      case DecodedId.SnowflakeId id -> snowflake(provenance, Kind.SNOWFLAKE, id, namespace);
      case DecodedId.Snowflake53Id(var id) ->
          snowflake(provenance, Kind.SNOWFLAKE53, id, namespace);
      case DecodedId.SequenceId(long value)
          when namespace != null && namespace.rule().kind() == Kind.TIMESTAMP ->
          Reading.Timestamp.of(value, List.of(namespace.name()));
      case DecodedId.SequenceId(long value) ->
          namespace == null || namespace.rule().sequence() == null
              ? new Reading.Value(value, Optional.empty(), Optional.empty())
              : provenance.reading(namespace, value);
    };
  }

  private static Reading stamped(
      Provenance provenance, Kind kind, long millis, int counter, int incarnation, String text) {
    Optional<String> prefix =
        kind == Kind.TYPEID
            ? TypeIdText.parse(text).map(TypeIdText.Parts::prefix)
            : Optional.empty();
    IncarnationNumber number = new IncarnationNumber(incarnation);
    return new Reading.Stamped(
        kind,
        Instant.ofEpochMilli(millis),
        number,
        counter,
        provenance.nodeOf(number),
        prefix,
        KindSpelling.asUuid(kind, text));
  }

  private static Reading snowflake(
      Provenance provenance,
      Kind kind,
      DecodedId.SnowflakeId id,
      @Nullable NamespaceRecord namespace) {
    List<NamespaceRecord> namespaces =
        namespace != null && namespace.rule().form() instanceof Form.LaidOut
            ? List.of(namespace)
            : List.of();
    return new SnowflakeDecoding(provenance.view()).reading(kind, id, namespaces);
  }
}
