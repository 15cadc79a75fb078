package io.tidemark.http.resource.register;

import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.register.DocumentPage;
import io.tidemark.http.api.register.ImportRequest;
import io.tidemark.http.api.register.ImportResult;
import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.resource.Services;
import io.tidemark.importer.RegisterAccess;
import io.tidemark.node.ServiceSet;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reaches a register through this node's services, on behalf of one request. */
final class LocalRegister implements RegisterAccess {

  private final Services services;
  private final RequestContext context;
  private final NamespaceName name;
  private final Runnable deadline;
  private int written;

  LocalRegister(Services services, RequestContext context, NamespaceName name, Runnable deadline) {
    this.services = services;
    this.context = context;
    this.name = name;
    this.deadline = deadline;
  }

  @Override
  public Namespace namespace() {
    return Namespace.of(open().namespaceReads().get(context, name, Consistency.LINEARIZABLE));
  }

  @Override
  public BatchOutcome importBatch(ImportRequest request) {
    try {
      // Binding checks the constraints of the fields, as it does for the CLI's requests.
      ImportRequest valid =
          Requests.bind(Requests.fields(ApiJson.write(request)), ImportRequest.class);
      ImportResult result = ImportResource.importBatch(open(), context, name, valid);
      written += result.dryRun() ? 0 : valid.documents().size();
      return new Accepted(result);
    } catch (ProblemException e) {
      List<FieldFault> faults = e.problem().faults();
      if (faults.stream().anyMatch(Refused::namesRow)) {
        return new Refused(faults);
      }
      throw failure(e);
    }
  }

  /** Once a batch is written, an error must not claim that nothing happened. */
  ProblemException failure(ProblemException cause) {
    Problem problem = cause.problem();
    return written == 0
        ? cause
        : ProblemException.unknown(
            problem.code(),
            "%s; stopped after %d rows, so send the file again to import the rest"
                .formatted(problem.detail(), written),
            problem.retryable());
  }

  @Override
  public void list(
      @Nullable String period, @Nullable String series, Consumer<ListedDocument> documents) {
    DocumentService.Filter filter =
        new DocumentService.Filter(period, series, null, null, null, false);
    Optional<String> token = Optional.empty();
    do {
      DocumentService.Page page =
          open().documents().list(context, name, filter, DocumentService.PAGE_MAX, token);
      DocumentPage.of(page).documents().forEach(documents);
      token = page.nextPageToken();
    } while (token.isPresent());
  }

  private ServiceSet open() {
    deadline.run();
    return services.open();
  }
}
