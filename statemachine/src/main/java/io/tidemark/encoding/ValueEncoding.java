package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.NUMBER;
import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.inline;
import static io.tidemark.encoding.Codec.sortedMap;
import static io.tidemark.encoding.Codec.tuple;
import static io.tidemark.encoding.Codec.versioned;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.NamePattern;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import java.util.List;
import java.util.SortedMap;

/** Encodes the values that commands, outcomes and records share. */
final class ValueEncoding {

  static final Codec<List<String>> TEXTS = TEXT.list();

  static final Codec<TenantId> TENANT = TEXT.map(TenantId::new, TenantId::value);

  static final Codec<NamespaceName> NAME = TEXT.map(NamespaceName::new, NamespaceName::value);

  static final Codec<NodeName> NODE = TEXT.map(NodeName::new, NodeName::value);

  static final Codec<PeriodLabel> LABEL = TEXT.map(PeriodLabel::new, PeriodLabel::value);

  static final Codec<RequestHash> HASH = TEXT.map(RequestHash::new, RequestHash::hex);

  static final Codec<NamePattern> PATTERN = TEXT.map(NamePattern::new, NamePattern::text);

  static final Codec<AccessKeyId> KEY_ID = TEXT.map(AccessKeyId::new, AccessKeyId::value);

  static final Codec<ClusterSecret> CLUSTER_SECRET =
      TEXT.map(ClusterSecret::new, ClusterSecret::hex);

  static final Codec<IncarnationNumber> INCARNATION =
      NUMBER.map(IncarnationNumber::new, IncarnationNumber::value);

  static final Codec<SortedMap<NodeName, Long>> CLOCKS = sortedMap(NODE, NUMBER);

  static final Codec<TimeWindow> WINDOW =
      tuple(
          f -> new TimeWindow(f.number(TimeWindow::startMillis), f.number(TimeWindow::endMillis)));

  static final Codec<DocumentId> DOCUMENT_ID =
      tuple(f -> new DocumentId(f.field(NAME, DocumentId::namespace), f.text(DocumentId::id)));

  static final Codec<DocumentDetails> DETAILS =
      tuple(f ->
          new DocumentDetails(
              f.text(DocumentDetails::series),
              f.text(DocumentDetails::date),
              f.integer(DocumentDetails::templateVersion),
              f.optional(TEXT, DocumentDetails::statedDate, ""),
              f.ifPresent(DOCUMENT_ID, DocumentDetails::corrects)));

  static final Codec<IdRange> ID_RANGE =
      tuple(f ->
          new IdRange(f.number(IdRange::first), f.number(IdRange::end), f.number(IdRange::step)));

  static final Codec<WorkerClass> WORKER_CLASS =
      tuple(f ->
          new WorkerClass(
              f.integer(WorkerClass::timeUnitMillis), f.integer(WorkerClass::workerBits)));

  static final Codec<WorkerKey> WORKER =
      tuple(f ->
          new WorkerKey(
              f.field(WORKER_CLASS, WorkerKey::workerClass), f.integer(WorkerKey::number)));

  static final Codec<WorkerRange> WORKER_RANGE =
      tuple(f -> new WorkerRange(f.integer(WorkerRange::first), f.integer(WorkerRange::last)));

  static final Codec<Compensation> CALL =
      array(f -> new Compensation(f.text(Compensation::url), f.text(Compensation::body)));

  /** The record of a table that has only keys. */
  static final Codec<OneRow> NO_FIELDS = versioned(_ -> OneRow.KEY);

  static final Codec<ProposalId> PROPOSAL =
      inline(f ->
          new ProposalId(
              f.number(ProposalId::nonce), f.field(INCARNATION, ProposalId::incarnation)));

  private ValueEncoding() {}
}
