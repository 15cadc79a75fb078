package io.tidemark.encoding;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.Subtypes;
import io.tidemark.core.TestCommands;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.KeyOfTenant;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventOutcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.IdempotencyCount;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.SecondSpellings;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that the current writer produces exactly the bytes of the golden files, and that the
 * current reader reads them. With {@code -Dgolden.write=true}, missing files are written and the
 * test fails so that they get reviewed. Existing files are never overwritten: to change one on
 * purpose, delete it first.
 */
final class GoldenFilesTest {

  private static final String UNKNOWN_COMMAND = "entry-of-an-unknown-command";
  private static final boolean WRITE_MISSING = Boolean.getBoolean("golden.write");

  /**
   * @param comment the description at the top of the file
   * @param hex the current writer's output for the value
   */
  private record Golden<T>(
      String name, String comment, T value, String hex, Function<byte[], T> reader) {

    void check() throws IOException {
      assertEquals(hex, HexFormat.of().formatHex(stored(name, comment, hex)));
      assertEquals(value, reader.apply(HexFormat.of().parseHex(hex)));
    }
  }

  @TestFactory
  Stream<DynamicTest> theWriterProducesTheGoldenBytesAndTheReaderReadsThem() throws IOException {
    return goldens().stream().map(golden -> dynamicTest(golden.name(), golden::check));
  }

  @Test
  void everyGoldenFileIsChecked() throws IOException {
    Set<String> checked =
        goldens().stream()
            .map(golden -> golden.name() + ".hex")
            .collect(Collectors.toCollection(TreeSet::new));
    checked.add(UNKNOWN_COMMAND + ".hex");
    checked.add("state-of-level-1.hex"); // Checked by OlderStateTest.
    try (Stream<Path> files = Files.list(GoldenFile.directory())) {
      assertEquals(
          checked,
          files
              .map(file -> String.valueOf(file.getFileName()))
              .collect(Collectors.toCollection(TreeSet::new)));
    }
  }

  @Test
  void everyCommandAndEveryOutcomeHasAGoldenFile() {
    Set<Class<?>> commands =
        Samples.commands().stream().map(Object::getClass).collect(Collectors.toSet());
    AccessSamples.commands().forEach(command -> commands.add(command.getClass()));
    IdempotencySamples.commands().forEach(command -> commands.add(command.getClass()));
    TransactionSamples.commands().forEach(command -> commands.add(command.getClass()));
    LeaseSamples.commands().forEach(command -> commands.add(command.getClass()));
    EventSamples.commands().forEach(command -> commands.add(command.getClass()));
    CompensationSamples.commands().forEach(command -> commands.add(command.getClass()));
    TenantSamples.COMMANDS.forEach(command -> commands.add(command.getClass()));
    commands.add(AccessSamples.CONFIRM_SECRET.getClass());
    commands.add(AccessSamples.UPDATE_KEY.getClass());
    CounterSamples.COMMANDS.values().forEach(command -> commands.add(command.getClass()));
    SeriesSamples.COMMANDS.values().forEach(command -> commands.add(command.getClass()));
    commands.add(LimitSamples.COMMAND.getClass());
    commands.add(TimeSamples.LIMIT.getClass());
    commands.add(TimeSamples.ACCEPT.getClass());
    commands.add(RestoreSamples.RESUME.getClass());
    commands.add(EncryptionSamples.CHANGE.getClass());
    commands.add(EncryptionSamples.PAD.getClass());
    IssuerSamples.COMMANDS.values().forEach(command -> commands.add(command.getClass()));
    RegisterSamples.commands().values().forEach(command -> commands.add(command.getClass()));
    RegisterSamples.level7Commands().values().forEach(command -> commands.add(command.getClass()));
    ArchiveSamples.COMMANDS.values().forEach(command -> commands.add(command.getClass()));
    commands.add(Command.Unrecognized.class);
    assertEquals(Subtypes.recordsOf(Command.class), commands);
    assertEquals(
        Subtypes.recordsOf(Outcome.class),
        Stream.of(
                Samples.outcomes(),
                AccessSamples.outcomes(),
                IdempotencySamples.outcomes(),
                TransactionSamples.outcomes(),
                LeaseSamples.outcomes(),
                CompensationSamples.outcomes(),
                RegisterSamples.outcomes(),
                RegisterSamples.level7Outcomes(),
                EncryptionSamples.OUTCOMES,
                IssuerSamples.OUTCOMES,
                ArchiveSamples.OUTCOMES,
                TenantSamples.OUTCOMES,
                SeriesSamples.OUTCOMES,
                List.of(new EventOutcome.Recorded(), LimitSamples.OUTCOME, TimeSamples.OUTCOME))
            .flatMap(List::stream)
            .map(Object::getClass)
            .collect(Collectors.toSet()));
  }

  @Test
  void aCommandOfALaterVersionIsReadAsUnrecognized() throws IOException {
    byte[] bytes =
        CborWriter.encode(out ->
            out.open()
                .number(1)
                .open()
                .open()
                .text("n3")
                .number(77)
                .number(5)
                .number(6)
                .text("acme")
                .text("")
                .text("")
                .number(2)
                .open()
                .text("teleport")
                .open()
                .number(1)
                .nullValue()
                .close()
                .flag(true)
                .close()
                .close()
                .close()
                .close());
    byte[] stored =
        stored(UNKNOWN_COMMAND, GoldenFile.diagnosticOf(bytes), HexFormat.of().formatHex(bytes));
    assertArrayEquals(stored, bytes);
    Envelope expected =
        new Envelope(
            new NodeName("n3"),
            new IncarnationNumber(77),
            5,
            6,
            new TenantId("acme"),
            "",
            "",
            2,
            new Command.Unrecognized("teleport"));
    assertEquals(new Entry(List.of(expected)), EntryEncoding.decode(stored));
  }

  @Test
  void aGoldenFileIsNeverReplaced() {
    GoldenFile file = GoldenFile.named("record-cluster");
    assertTrue(file.exists());
    assertThrows(FileAlreadyExistsException.class, () -> file.create("other", new byte[] {1}));
  }

  private static byte[] stored(String name, String comment, String hex) throws IOException {
    GoldenFile file = GoldenFile.named(name);
    if (WRITE_MISSING && !file.exists()) {
      file.create(comment, HexFormat.of().parseHex(hex));
      fail(file.path() + " was written; read it, commit it, and run again without the property");
    }
    return file.read();
  }

  private static List<Golden<?>> goldens() throws IOException {
    List<Golden<?>> goldens = new ArrayList<>();
    int number = 1;
    for (Command command : Samples.commands()) {
      goldens.add(entry("entry-%02d-%s".formatted(number++, nameOf(command)), command));
    }
    Map<String, NamespaceRule> rules = new TreeMap<>(Samples.level2Rules());
    rules.putAll(Samples.level4Rules());
    for (Map.Entry<String, NamespaceRule> rule : rules.entrySet()) {
      goldens.add(
          entry(
              "entry-put-" + rule.getKey(),
              rule.getValue().featureLevel(),
              TestCommands.putNamespace(
                  Samples.ORDERS, rule.getValue(), new Precondition.Absent())));
    }
    goldens.add(entry("entry-reserve-late", 4, Samples.LATE_RESERVATION));
    goldens.add(
        cbor(
            "record-namespaces-with-closed-periods",
            Samples.CLOSED_NAMESPACE,
            TableEncoding.NAMESPACES.encode(Samples.CLOSED_NAMESPACE),
            TableEncoding.NAMESPACES::decode));
    number = 1;
    for (Outcome outcome : Samples.outcomes()) {
      goldens.add(replies("reply-%02d-%s".formatted(number++, nameOf(outcome)), List.of(outcome)));
    }
    number = 1;
    for (Command command : Samples.templateCommands()) {
      goldens.add(entry("entry-template-%d-%s".formatted(number++, nameOf(command)), command));
    }
    number = 1;
    for (Outcome outcome : Samples.templateOutcomes()) {
      goldens.add(
          replies("reply-template-%d-%s".formatted(number++, nameOf(outcome)), List.of(outcome)));
    }
    goldens.add(
        cbor(
            "record-lines-of-a-period",
            Samples.PERIOD_LINE_RECORD,
            TableEncoding.LINES.encode(Samples.PERIOD_LINE_RECORD),
            TableEncoding.LINES::decode));
    goldens.add(
        cbor(
            "record-incarnations-of-a-later-level",
            Samples.LEVELLED_INCARNATION_RECORD,
            TableEncoding.INCARNATIONS.encode(Samples.LEVELLED_INCARNATION_RECORD),
            TableEncoding.INCARNATIONS::decode));
    goldens.add(replies("reply-every-rejection", Samples.everyRejection()));
    addAccess(goldens);
    addTransactions(goldens);
    addLeases(goldens);
    addLimits(goldens);
    addCounters(goldens);
    addSeries(goldens);
    addTenants(goldens);
    addRepairs(goldens);
    addClosings(goldens);
    addEncryption(goldens);
    addIssuers(goldens);
    addArchive(goldens);
    addRegister(goldens);
    addEvents(goldens);
    addCompensations(goldens);
    goldens.add(
        cbor(
            "record-cluster",
            Samples.CLUSTER,
            RecordEncoding.encode(Samples.CLUSTER),
            RecordEncoding::decodeCluster));
    goldens.add(
        cbor(
            "record-cluster-located",
            Samples.LOCATED,
            RecordEncoding.encode(Samples.LOCATED),
            RecordEncoding::decodeCluster));
    goldens.add(
        cbor(
            "record-cluster-restored",
            Samples.RESTORED,
            RecordEncoding.encode(Samples.RESTORED),
            RecordEncoding::decodeCluster));
    goldens.add(
        cbor(
            "record-cluster-with-a-floor",
            Samples.FLOORED,
            RecordEncoding.encode(Samples.FLOORED),
            RecordEncoding::decodeCluster));
    goldens.add(
        cbor(
            "record-cluster-with-an-exact-floor",
            Samples.EXACTLY_FLOORED,
            RecordEncoding.encode(Samples.EXACTLY_FLOORED),
            RecordEncoding::decodeCluster));
    goldens.add(
        cbor(
            "record-namespaces-never-issued",
            Samples.VOUCHED,
            TableEncoding.NAMESPACES.encode(Samples.VOUCHED),
            TableEncoding.NAMESPACES::decode));
    goldens.add(
        entry(
            "entry-put-never-issued",
            new NamespaceCommand.PutNamespace(
                Samples.ORDERS, Samples.RULE, new Precondition.Absent(), true, false)));
    addRow(
        goldens,
        TableEncoding.NAMESPACES,
        new NamespaceKey(Samples.TENANT, Samples.ORDERS),
        Samples.NAMESPACE);
    addRow(goldens, TableEncoding.LINES, Samples.LINE, Samples.LINE_RECORD);
    addRow(goldens, TableEncoding.RANGES, new RangeKey(Samples.LINE, 1_000), Samples.RANGE_RECORD);
    addRow(goldens, TableEncoding.INCARNATIONS, Samples.INCARNATION, Samples.INCARNATION_RECORD);
    addRow(goldens, TableEncoding.WORKERS, Samples.WORKER, Samples.WORKER_RECORD);
    return goldens;
  }

  private static Golden<?> accessEnumNames(String name, int level) throws IOException {
    Entry words =
        new Entry(AccessSamples.everyEnumName(level).stream().map(Samples::envelope).toList());
    return cbor(name, words, EntryEncoding.encode(words), EntryEncoding::decode);
  }

  private static void addAccess(List<Golden<?>> goldens) throws IOException {
    addRow(
        goldens,
        TokenEncoding.KEYS_BY_TENANT,
        new KeyOfTenant(new TenantId("acme"), new AccessKeyId("0123456789abcdef")),
        OneRow.KEY);
    for (Command command : AccessSamples.commands()) {
      goldens.add(entry("entry-access-" + nameOf(command), command));
    }
    goldens.add(entry("entry-access-put-claims", 10, AccessSamples.PUT_CLAIMS));
    goldens.add(entry("entry-access-remove-claims", 10, AccessSamples.REMOVE_CLAIMS));
    goldens.add(entry("entry-access-keep-subjects", 13, AccessSamples.KEEP_SUBJECTS));
    goldens.add(entry("entry-access-keep-limits", 13, AccessSamples.KEEP_LIMITS));
    for (Command command : AccessSamples.CONDITIONAL) {
      goldens.add(entry("entry-access-conditional-" + nameOf(command), 14, command));
    }
    goldens.add(entry("entry-access-rotate-own-key", 14, AccessSamples.ROTATE_OWN_KEY));
    goldens.add(entry("entry-access-updatekey", 14, AccessSamples.UPDATE_KEY));
    goldens.add(entry("entry-access-updatekey-unchanged", 14, AccessSamples.KEEP_KEY));
    goldens.add(entry("entry-access-confirmsecret", 14, AccessSamples.CONFIRM_SECRET));
    goldens.add(
        cbor(
            "record-keys-unconfirmed-with-rates",
            AccessSamples.UNCONFIRMED_KEY_WITH_RATES,
            AccessEncoding.KEYS.encode(AccessSamples.UNCONFIRMED_KEY_WITH_RATES),
            AccessEncoding.KEYS::decode));
    goldens.add(
        entry(
            "entry-put-absent-since",
            13,
            TestCommands.putNamespace(
                Samples.ORDERS, NamespaceRule.of(Kind.ULID), new Precondition.AbsentSince(7))));
    goldens.add(
        cbor(
            "record-token_issuers-with-claims",
            AccessSamples.ISSUER_WITH_CLAIMS,
            TokenEncoding.ISSUERS.encode(AccessSamples.ISSUER_WITH_CLAIMS),
            TokenEncoding.ISSUERS::decode));
    goldens.add(accessEnumNames("entry-access-words", 5));
    goldens.add(accessEnumNames("entry-access-words-level6", 6));
    goldens.add(accessEnumNames("entry-access-words-level13", 13));
    goldens.add(accessEnumNames("entry-access-words-level14", 14));
    for (Outcome outcome : AccessSamples.outcomes()) {
      goldens.add(replies("reply-access-" + nameOf(outcome), List.of(outcome)));
    }
    goldens.add(
        replies(
            "reply-access-rejections",
            Samples.rejections(RejectionReason.NOT_ALLOWED, RejectionReason.LIMIT_REACHED)));
    for (Command command : IdempotencySamples.commands()) {
      goldens.add(entry("entry-" + nameOf(command), command));
    }
    for (Outcome outcome : IdempotencySamples.outcomes()) {
      goldens.add(replies("reply-" + nameOf(outcome), List.of(outcome)));
    }
    goldens.add(
        replies(
            "reply-once-rejections",
            Samples.rejections(RejectionReason.KEY_REUSED, RejectionReason.NOT_REPEATABLE)));
    addRow(
        goldens,
        IdempotencyEncoding.IDEMPOTENCY_BATCHES,
        1_800_086_400_000L,
        IdempotencySamples.IDEMPOTENCY_BATCH);
    addRow(
        goldens,
        IdempotencyEncoding.IDEMPOTENCY_COUNT,
        OneRow.KEY,
        new IdempotencyCount(10_000_000));
    addRow(goldens, IdempotencyEncoding.REFS, IdempotencySamples.REF_KEY, IdempotencySamples.REF);
    addRow(
        goldens,
        IdempotencyEncoding.REFS_BY_VALUE,
        new RangeKey(Samples.LINE, 4_711),
        IdempotencySamples.REF_OF_VALUE);
    addRow(goldens, IdempotencyEncoding.AGE, OneRow.KEY, IdempotencySamples.AGE);
    addRow(goldens, AccessEncoding.ACCESS, OneRow.KEY, AccessSamples.ACCESS_RECORD);
    addRow(goldens, AccessEncoding.KEYS, AccessSamples.KEY, AccessSamples.KEY_RECORD);
    addRow(goldens, AccessEncoding.TENANTS, Samples.TENANT, AccessSamples.TENANT_RECORD);
    addRow(
        goldens, TokenEncoding.SIGNING_KEYS, AccessSamples.KEY, AccessSamples.SIGNING_KEY_RECORD);
    addRow(goldens, TokenEncoding.ISSUERS, AccessSamples.ISSUER, AccessSamples.ISSUER_RECORD);
    goldens.add(
        replies(
            "reply-access-issuer-rejection",
            Samples.rejections(
                RejectionReason.TOKEN_ISSUER_NOT_FOUND, RejectionReason.TOKEN_ISSUER_NOT_FOUND)));
  }

  private static void addTransactions(List<Golden<?>> goldens) throws IOException {
    for (Command command : TransactionSamples.commands()) {
      goldens.add(entry("entry-transaction-" + nameOf(command), command));
    }
    for (Command command : TransactionSamples.withAttempt()) {
      goldens.add(entry("entry-transaction-" + nameOf(command) + "-with-attempt", command));
    }
    for (Command command : TransactionSamples.withScope()) {
      goldens.add(
          entry(
              "entry-transaction-" + nameOf(command) + "-with-scope",
              command.featureLevel(),
              command));
    }
    goldens.add(
        cbor(
            "record-transactions-with-void-scopes",
            TransactionSamples.VOIDED_EARLY,
            TransactionEncoding.TRANSACTIONS.encode(TransactionSamples.VOIDED_EARLY),
            TransactionEncoding.TRANSACTIONS::decode));
    goldens.add(
        entry(
            "entry-put-gapless",
            TestCommands.putNamespace(
                Samples.ORDERS,
                NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS)),
                Precondition.none())));
    goldens.add(
        entry("entry-transaction-void-unless-shared", 10, TransactionSamples.VOID_UNLESS_SHARED));
    goldens.add(
        cbor(
            "record-transactions-shared",
            TransactionSamples.SHARED,
            TransactionEncoding.TRANSACTIONS.encode(TransactionSamples.SHARED),
            TransactionEncoding.TRANSACTIONS::decode));
    goldens.add(entry("entry-transaction-open-owned", 13, TransactionSamples.OPEN_OWNED));
    goldens.add(
        cbor(
            "record-transactions-owned",
            TransactionSamples.OWNED,
            TransactionEncoding.TRANSACTIONS.encode(TransactionSamples.OWNED),
            TransactionEncoding.TRANSACTIONS::decode));
    goldens.add(replies("reply-transaction-stands", TransactionSamples.outcomes()));
    goldens.add(
        replies(
            "reply-transaction-rejections",
            Samples.rejections(RejectionReason.KEY_REQUIRED, RejectionReason.NUMBERS_PROMISED)));
    addRow(
        goldens,
        TransactionEncoding.TRANSACTIONS,
        TransactionSamples.KEY,
        TransactionSamples.RECORD);
    addRow(goldens, TransactionEncoding.DEADLINES, TransactionSamples.DEADLINE, OneRow.KEY);
    addRow(
        goldens,
        TransactionEncoding.GAPS,
        new RangeKey(Samples.LINE, 1_000),
        TransactionSamples.GAP);
    for (GapRecord gap : TransactionSamples.gaps()) {
      goldens.add(
          cbor(
              "record-gaps-" + gap.cause().name().toLowerCase(Locale.ROOT),
              gap,
              TransactionEncoding.GAPS.encode(gap),
              TransactionEncoding.GAPS::decode));
    }
    addRow(
        goldens,
        TransactionEncoding.RESERVED_CAPACITY,
        new NamespaceKey(Samples.TENANT, Samples.ORDERS),
        TransactionSamples.RESERVED_CAPACITY);
    addRow(
        goldens,
        TransactionEncoding.BY_VALUE,
        new RangeKey(Samples.LINE, 1_010),
        TransactionSamples.OF_VALUES);
  }

  private static void addEvents(List<Golden<?>> goldens) throws IOException {
    for (Command command : EventSamples.commands()) {
      goldens.add(entry("entry-event-" + nameOf(command), command));
    }
    goldens.add(replies("reply-event", List.of(new EventOutcome.Recorded())));
    goldens.add(
        replies(
            "reply-event-rejection",
            Samples.rejections(
                RejectionReason.PERSON_NOT_FOUND, RejectionReason.PERSON_NOT_FOUND)));
    addRow(goldens, EventEncoding.EVENTS, 42L, EventSamples.EVENT);
    addRow(goldens, EventEncoding.HEAD, OneRow.KEY, EventSamples.HEAD);
    addRow(goldens, EventEncoding.LEADER, OneRow.KEY, EventSamples.LEADER);
    addRow(goldens, EventEncoding.RESERVED, EventSamples.RESERVED_KEY, EventSamples.RESERVED);
    addRow(goldens, EventEncoding.PERSONS, EventSamples.PERSON_NAME, EventSamples.PERSON);
  }

  private static void addClosings(List<Golden<?>> goldens) throws IOException {
    goldens.add(entry("entry-put-closed", 10, RegisterSamples.closing(RegisterSamples.IN_BERLIN)));
    goldens.add(entry("entry-put-reopened", 10, RegisterSamples.closing(Closing.REOPEN)));
    goldens.add(
        replies(
            "reply-books-closed",
            List.of(Outcome.Rejected.of(RejectionReason.BOOKS_CLOSED, "no"))));
  }

  private static void addRepairs(List<Golden<?>> goldens) throws IOException {
    goldens.add(entry("entry-put-immediate-retention", 11, RegisterSamples.IMMEDIATE_RETENTION));
    goldens.add(entry("entry-registry-import-overwrite", 11, RegisterSamples.OVERWRITE));
    goldens.add(entry("entry-explain-gap-guarded", 13, RegisterSamples.GUARDED_EXPLANATION));
    goldens.add(extended(RegisterSamples.SHORTENED));
    goldens.add(extended(RestoreSamples.HELD));
    goldens.add(entry("entry-resume-matching", 13, RestoreSamples.RESUME));
    goldens.add(entry("entry-reserve-date-end", 11, RegisterSamples.reservationWithDateEnd()));
    goldens.add(entry("entry-tx-commit-date-end", 11, RegisterSamples.commitWithDateEnd()));
  }

  private static void addTenants(List<Golden<?>> goldens) throws IOException {
    for (Command command : TenantSamples.COMMANDS) {
      goldens.add(entry("entry-tenant-" + nameOf(command), 11, command));
    }
    goldens.add(replies("reply-tenant-states", TenantSamples.OUTCOMES));
    goldens.add(variant(AccessEncoding.TENANTS, "suspended", TenantSamples.SUSPENDED));
    goldens.add(variant(AccessEncoding.TENANTS, "with-a-predecessor", TenantSamples.SUCCESSOR));
    goldens.add(variant(EventEncoding.PERSONS, "of-one-tenant", TenantSamples.PERSON));
    addRow(goldens, TenantEncoding.DELETED, Samples.TENANT, TenantSamples.DELETED);
    addRow(goldens, TenantEncoding.PURGES, Samples.TENANT, "ranges");
    addRow(goldens, TenantEncoding.USAGE, TenantSamples.USAGE_KEY, TenantSamples.USAGE);
  }

  private static void addLimits(List<Golden<?>> goldens) throws IOException {
    goldens.add(entry("entry-limits", 6, LimitSamples.COMMAND));
    goldens.add(replies("reply-limits", List.of(LimitSamples.OUTCOME)));
    goldens.add(entry("entry-limits-second-spellings", 13, LimitSamples.ALLOW_SPELLINGS));
    goldens.add(entry("entry-put-spelling", 13, LimitSamples.PUT_SPELLING));
    goldens.add(extended(LimitSamples.SPELLED));
    goldens.add(extended(LimitSamples.CREATED_LATE));
    addRow(goldens, LimitEncoding.SPELLINGS, OneRow.KEY, new SecondSpellings());
    addRow(goldens, LimitEncoding.LIMITS, OneRow.KEY, LimitSamples.LIMITS);
    addRow(goldens, CompensationEncoding.SWEEP, OneRow.KEY, LimitSamples.SWEEP_CURSOR);
    goldens.add(entry("entry-time-limit", 10, TimeSamples.LIMIT));
    goldens.add(entry("entry-time-accept", 10, TimeSamples.ACCEPT));
    goldens.add(
        replies(
            "reply-time",
            List.of(TimeSamples.OUTCOME, Outcome.Rejected.of(RejectionReason.TIME_HELD, "no"))));
    addRow(goldens, TimeEncoding.STEP, OneRow.KEY, TimeSamples.STEP);
    goldens.add(variant(TimeEncoding.STEP, "leads", TimeSamples.LEADS));
    Entry leading = TimeSamples.LEADING;
    goldens.add(
        cbor("entry-with-lead", leading, EntryEncoding.encode(leading), EntryEncoding::decode));
  }

  private static void addCounters(List<Golden<?>> goldens) throws IOException {
    for (Map.Entry<String, Command> sample : CounterSamples.COMMANDS.entrySet()) {
      goldens.add(entry("entry-counter-" + sample.getKey(), 14, sample.getValue()));
    }
    goldens.add(
        replies(
            "reply-held-by-leader",
            List.of(Outcome.Rejected.of(RejectionReason.HELD_BY_LEADER, "no"))));
    goldens.add(variant(TableEncoding.LINES, "with-a-last-range", CounterSamples.LINE));
    goldens.add(
        variant(TableEncoding.NAMESPACES, "with-cosmetic-changes", CounterSamples.DESCRIBED));
  }

  private static void addSeries(List<Golden<?>> goldens) throws IOException {
    for (Map.Entry<String, Command> sample : SeriesSamples.COMMANDS.entrySet()) {
      goldens.add(entry("entry-series-" + sample.getKey(), 14, sample.getValue()));
    }
    goldens.add(replies("reply-series", SeriesSamples.OUTCOMES));
    addRow(goldens, SeriesEncoding.UNPRINTED, SeriesSamples.KEY, SeriesSamples.RECORD);
    goldens.add(variant(SeriesEncoding.UNPRINTED, "deleted", SeriesSamples.DELETED));
  }

  private static void addIssuers(List<Golden<?>> goldens) throws IOException {
    for (Map.Entry<String, Command> sample : IssuerSamples.COMMANDS.entrySet()) {
      goldens.add(entry("entry-issuer-" + sample.getKey(), 6, sample.getValue()));
    }
    goldens.add(replies("reply-issuer", IssuerSamples.OUTCOMES));
    addRow(goldens, IssuerEncoding.ISSUERS, IssuerSamples.NUMBER, IssuerSamples.RECORD);
    addRow(goldens, IssuerEncoding.PACE, OneRow.KEY, IssuerSamples.PACE);
  }

  private static void addArchive(List<Golden<?>> goldens) throws IOException {
    for (Map.Entry<String, Command> sample : ArchiveSamples.COMMANDS.entrySet()) {
      goldens.add(
          entry(
              "entry-archive-" + sample.getKey(),
              sample.getValue().featureLevel(),
              sample.getValue()));
    }
    goldens.add(replies("reply-archive", ArchiveSamples.OUTCOMES));
    goldens.add(replies("reply-archive-locations", List.of(ArchiveSamples.LOCATED)));
    goldens.add(
        cbor(
            "configuration",
            ArchiveSamples.CONFIGURATION,
            RecordEncoding.encodeMembership(ArchiveSamples.CONFIGURATION),
            RecordEncoding::decodeMembership));
    addRow(goldens, ArchiveEncoding.ARCHIVE, OneRow.KEY, ArchiveSamples.RECORD);
  }

  private static void addEncryption(List<Golden<?>> goldens) throws IOException {
    goldens.add(entry("entry-encryption-key", 6, EncryptionSamples.CHANGE));
    goldens.add(entry("entry-pad", 6, EncryptionSamples.PAD));
    goldens.add(replies("reply-encryption", EncryptionSamples.OUTCOMES));
    addRow(goldens, EncryptionEncoding.ENCRYPTION, OneRow.KEY, EncryptionSamples.RECORD);
  }

  private static void addRegister(List<Golden<?>> goldens) throws IOException {
    for (Map.Entry<String, Command> command : RegisterSamples.commands().entrySet()) {
      goldens.add(entry("entry-registry-" + command.getKey(), 6, command.getValue()));
    }
    for (Map.Entry<String, Command> sample : RegisterSamples.level7Commands().entrySet()) {
      Command command = sample.getValue();
      goldens.add(entry("entry-registry-" + sample.getKey(), command.featureLevel(), command));
    }
    goldens.add(replies("reply-registry-level7", RegisterSamples.level7Outcomes()));
    goldens.add(replies("reply-registry", RegisterSamples.outcomes()));
    goldens.add(replies("reply-registry-rejections", RegisterSamples.rejections()));
    for (RegisterSamples.Row<?, ?> row : RegisterSamples.rows()) {
      addRow(goldens, row);
    }
    for (RegisterSamples.Extended<?> record : RegisterSamples.extendedRecords()) {
      goldens.add(extended(record));
    }
  }

  private static <K extends Comparable<? super K>, V> void addRow(
      List<Golden<?>> goldens, RegisterSamples.Row<K, V> row) throws IOException {
    addRow(goldens, row.table(), row.key(), row.value());
  }

  private static <V> Golden<V> extended(RegisterSamples.Extended<V> record) throws IOException {
    TableEncoding<?, V> table = record.table();
    return cbor(
        "record-%s-%s".formatted(table.id(), record.name()),
        record.value(),
        table.encode(record.value()),
        table::decode);
  }

  private static void addLeases(List<Golden<?>> goldens) throws IOException {
    for (Command command : LeaseSamples.commands()) {
      goldens.add(entry("entry-lease-" + nameOf(command), command));
    }
    for (Command command : LeaseSamples.commandsWithWorkers()) {
      goldens.add(entry("entry-workers-" + nameOf(command), command.featureLevel(), command));
    }
    goldens.add(
        cbor(
            "record-workers-of-a-range",
            LeaseSamples.WORKER_OF_RANGE,
            TableEncoding.WORKERS.encode(LeaseSamples.WORKER_OF_RANGE),
            TableEncoding.WORKERS::decode));
    Entry timed =
        new Entry(
            List.of(Samples.envelope(1, new IncarnationCommand.ReportClock())),
            Map.of(new NodeName("n3"), 1_800_000_000_003L, new NodeName("n2"), 1_800_000_000_002L));
    goldens.add(
        cbor("entry-with-clocks", timed, EntryEncoding.encode(timed), EntryEncoding::decode));
    goldens.add(replies("reply-lease", LeaseSamples.outcomes()));
    goldens.add(
        replies(
            "reply-lease-rejection",
            Samples.rejections(RejectionReason.LEASE_HELD, RejectionReason.LEASE_HELD)));
    addRow(goldens, LeaseEncoding.LEASES, LeaseSamples.KEY, LeaseSamples.LEASE);
    addRow(goldens, LeaseEncoding.ENDS, LeaseSamples.END, OneRow.KEY);
    addRow(goldens, LeaseEncoding.POOLS, LeaseSamples.KEY, LeaseSamples.POOL);
    goldens.add(variant(LeaseEncoding.POOLS, "with-workers", LeaseSamples.POOL_OF_RANGE));
    goldens.add(replies("reply-lease-kept-workers", List.of(LeaseSamples.KEPT_WORKERS)));
    addRow(goldens, LeaseEncoding.NUMBERS, LeaseSamples.NUMBER_KEY, LeaseSamples.NUMBER);
  }

  private static void addCompensations(List<Golden<?>> goldens) throws IOException {
    for (Command command : CompensationSamples.commands()) {
      goldens.add(entry("entry-compensation-" + nameOf(command), command));
    }
    goldens.add(
        entry(
            "entry-transaction-reserve-with-compensations",
            TransactionSamples.withCompensations()));
    goldens.add(
        entry(
            "entry-compensation-endcall-retry-after",
            6,
            new CompensationCommand.EndCall(
                CompensationSamples.KEY.saga(), 16, 7, 429, "", 120_000)));
    goldens.add(replies("reply-compensation", CompensationSamples.outcomes()));
    goldens.add(
        replies(
            "reply-compensation-rejections",
            Samples.rejections(
                RejectionReason.COMPENSATION_NOT_FOUND, RejectionReason.DESTINATION_NOT_FOUND)));
    goldens.add(
        cbor(
            "record-transactions-with-compensations",
            TransactionSamples.UNDOABLE,
            TransactionEncoding.TRANSACTIONS.encode(TransactionSamples.UNDOABLE),
            TransactionEncoding.TRANSACTIONS::decode));
    addRow(
        goldens,
        CompensationEncoding.COMPENSATIONS,
        CompensationSamples.KEY,
        CompensationSamples.RECORD);
    addRow(goldens, CompensationEncoding.TURNS, CompensationSamples.TURN, OneRow.KEY);
    addRow(goldens, CompensationEncoding.DEAD, CompensationSamples.KEY, OneRow.KEY);
    addRow(
        goldens,
        CompensationEncoding.DESTINATIONS,
        CompensationSamples.DESTINATION_KEY,
        CompensationSamples.DESTINATION);
  }

  private static Golden<Entry> entry(String name, Command command) throws IOException {
    return entry(name, 1, command);
  }

  private static Golden<Entry> entry(String name, int featureLevel, Command command)
      throws IOException {
    Entry entry = new Entry(List.of(Samples.envelope(featureLevel, command)));
    return cbor(name, entry, EntryEncoding.encode(entry), EntryEncoding::decode);
  }

  private static Golden<List<Reply>> replies(String name, List<Outcome> outcomes)
      throws IOException {
    List<Reply> replies = outcomes.stream().map(Samples::reply).toList();
    return cbor(name, replies, ReplyEncoding.encode(replies), ReplyEncoding::decode);
  }

  private static <K extends Comparable<? super K>, V> void addRow(
      List<Golden<?>> goldens, TableEncoding<K, V> encoding, K key, V record) throws IOException {
    goldens.add(cbor("record-" + encoding.id(), record, encoding.encode(record), encoding::decode));
    goldens.add(
        new Golden<>(
            "key-" + encoding.id(),
            key.toString(),
            key,
            HexFormat.of().formatHex(encoding.encodeKey(key)),
            encoding::decodeKey));
  }

  private static <V> Golden<V> variant(TableEncoding<?, V> encoding, String name, V record)
      throws IOException {
    return cbor(
        "record-%s-%s".formatted(encoding.id(), name),
        record,
        encoding.encode(record),
        encoding::decode);
  }

  private static <T> Golden<T> cbor(String name, T value, byte[] bytes, Function<byte[], T> reader)
      throws IOException {
    return new Golden<>(
        name, GoldenFile.diagnosticOf(bytes), value, HexFormat.of().formatHex(bytes), reader);
  }

  /** Golden files keep their names when a record is renamed. */
  private static String nameOf(Object value) {
    return switch (value) {
      case AccessCommand.BootstrapAccess _ -> "foundaccess";
      case AccessCommand.TakeQuota _ -> "takeallowance";
      case AccessOutcome.ApiKeyRevoked _ -> "keyrevoked";
      case AccessOutcome.ApiKeyStored _ -> "keystored";
      case AccessOutcome.ApiKeyUseNoted _ -> "keyusenoted";
      case AccessOutcome.QuotaTaken _ -> "allowancetaken";
      case EventCommand.RecordBackup _ -> "tellbackup";
      case EventCommand.RecordDenials _ -> "tellrefusals";
      case IdempotentCommand.Execute _ -> "once";
      case IdempotentOutcome.Executed _ -> "answered";
      case TokenCommand.RenewTokenIssuerKeys _ -> "renewissuerkeys";
      case TransactionCommand.VoidTransaction _ -> "annul";
      default -> value.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    };
  }
}
