package io.tidemark.node.operate.search;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.layout.CopiedText;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.namespace.decode.DecodingService;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.operate.search.SearchService.Found;
import io.tidemark.node.operate.search.SearchService.Match;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.register.transaction.TransactionStatus;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.PrincipalNames;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches the replicated state after one linearizable read. */
public final class SearchService {

  /** The most matches in a result. */
  public static final int MATCHES_MAX = 50;

  private final ClusterState state;
  private final JobThread scans;
  private final DecodingService decoding;
  private final SequencePrinting printing;

  public SearchService(
      ClusterState state, JobThread scans, DecodingService decoding, SequencePrinting printing) {
    this.state = state;
    this.scans = scans;
    this.decoding = decoding;
    this.printing = printing;
  }

  /**
   * Looks a text up as an ID, a document's number, a ref, a transaction id, a request id, a
   * namespace and a key. If it is none of these, looks for what resembles it. What the caller may
   * not read is treated as if it didn't exist.
   *
   * @param namespace the only namespace to look in; empty for all
   */
  public Found find(RequestContext context, String text, Optional<NamespaceName> namespace) {
    state.during(context).catchUp();
    return state
        .during(context)
        .gated(() ->
            scans.run(
                context,
                () ->
                    state
                        .ungated()
                        .readLocal(view -> find(view, context.caller(), text, namespace))));
  }

  private Found find(View view, Caller caller, String text, Optional<NamespaceName> namespace) {
    // A ref may itself have blanks or quotes around it, so the text is also tried as it is.
    List<String> forms =
        Stream.concat(Stream.of(text, text.strip()), CopiedText.forms(text).stream())
            .filter(form -> !form.isEmpty())
            .distinct()
            .toList();
    if (forms.isEmpty()) {
      return new Found(List.of(), List.of(), true);
    }
    Scope scope = new Scope(view, caller, decoding, printing);
    Ranking ranking = new Ranking();
    NamespaceSearch ids = new NamespaceSearch(scope, ranking, forms);
    namespace.ifPresentOrElse(ids::within, ids::everywhere);
    TransactionSearch transactions = new TransactionSearch(scope, ranking, namespace);
    Stream.concat(forms.stream(), ids.transactions().stream()).forEach(transactions::byId);

    // What has no index is scanned only if the lookups found nothing.
    if (!ranking.has(Rank.NUMBER)) {
      transactions.scan(forms);
    }
    boolean mayAudit = caller.may(Permission.AUDIT, null);
    EventSearch events = new EventSearch(view, caller);
    if (!ranking.has(Rank.NUMBER)
        && mayAudit
        && namespace.isEmpty()
        && events.addRequest(forms.getLast())) {
      ranking.add(Rank.EXACT, new Match.OfRequest(forms.getLast()));
    }
    if (!ranking.has(Rank.NUMBER) && namespace.isEmpty()) {
      addNamespace(scope, ranking, forms.getLast());
      addKey(scope, ranking, forms.getLast());
    }
    if (!ranking.has(Rank.UNKNOWN_ID)) {
      ids.similar();
    }

    List<Ranked> matches = ranking.bestFirst();
    List<Ranked> shown = matches.stream().limit(MATCHES_MAX).toList();
    if (mayAudit) {
      shown.stream()
          .filter(each -> !each.rank().isGuess())
          .forEach(each -> addEvents(events, text, each.match()));
    }
    return new Found(
        shown,
        events.events(),
        shown.size() == matches.size()
            && ids.isComplete()
            && transactions.isComplete()
            && events.isComplete());
  }

  /** Finds {@code credit-notes} also for {@code Credit note}. */
  private static void addNamespace(Scope scope, Ranking ranking, String text) {
    String typed = text.toLowerCase(Locale.ROOT).replace(' ', '-');
    for (String name : List.of(typed, typed + "s")) {
      NamespaceRecord namespace =
          NamespaceName.isValid(name) ? scope.namespace(new NamespaceName(name)) : null;
      if (namespace != null && !namespace.deleted() && scope.mayRead(namespace)) {
        ranking.add(
            name.equals(text) ? Rank.EXACT : Rank.SIMILAR_NAME,
            new Match.OfNamespace(namespace.name()));
      }
    }
  }

  private static void addKey(Scope scope, Ranking ranking, String text) {
    Principal principal =
        AccessKeyId.isValid(text) ? Principal.of(new AccessKeyId(text)) : new Principal(text);
    PrincipalNames.of(scope.view(), scope.caller(), principal)
        .ifPresent(name -> ranking.add(Rank.EXACT, new Match.OfKey(principal, name)));
  }

  private static void addEvents(EventSearch events, String text, Match match) {
    switch (match) {
      case Match.OfDocument found -> events.addDocument(found.namespace(), found.document());
      case Match.OfTransaction found -> events.addTransaction(found.transaction().id());
      case Match.OfId found -> {
        NamespaceName namespace = found.namespace();
        if (namespace != null) {
          events.addId(namespace, ReadingParts.of(text, found.reading()));
        }
      }
      case Match.OfNumber found -> {
        Reading reading = found.reading();
        if (reading != null) {
          events.addId(found.namespace(), ReadingParts.of(text, reading));
        }
      }
      case Match.OfRequest _ -> {} // It was found by its events.
      case Match.OfNamespace _, Match.OfKey _ -> {} // The audit log lists their many events.
    }
  }

  /**
   * The result of a search.
   *
   * @param ranked the matches, the best first
   * @param events the events of the matches, newest first
   * @param complete false if a limit ended the search early
   */
  public record Found(List<Ranked> ranked, List<EventService.Event> events, boolean complete) {

    public List<Match> matches() {
      return ranked.stream().map(Ranked::match).toList();
    }
  }

  /** A match, and how well it answers the search. */
  public record Ranked(Match match, Rank rank) {}

  /** One thing that the text stands for. */
  public sealed interface Match {

    /**
     * An ID that is not a document.
     *
     * @param namespace null if the ID doesn't reveal it
     * @param isAmbiguous whether another snowflake layout fits as well
     */
    record OfId(@Nullable NamespaceName namespace, Reading reading, boolean isAmbiguous)
        implements Match {

      public OfId(@Nullable NamespaceName namespace, Reading reading) {
        this(namespace, reading, false);
      }
    }

    /**
     * A document. If the caller may only issue in its namespace, the document has no principal, and
     * the reading is null.
     */
    record OfDocument(
        NamespaceName namespace, DocumentService.Document document, @Nullable Reading reading)
        implements Match {}

    /**
     * A number of a sequence that has no document. The reading is null if part of its ID is
     * unknown.
     */
    record OfNumber(NamespaceName namespace, NumberStatus number, @Nullable Reading reading)
        implements Match {}

    /** A namespace. */
    record OfNamespace(NamespaceName namespace) implements Match {}

    /** An API key; its name may be empty. */
    record OfKey(Principal principal, String name) implements Match {}

    /** A transaction. */
    record OfTransaction(TransactionStatus transaction) implements Match {}

    /** A request that caused events. */
    record OfRequest(String id) implements Match {}
  }
}
