package io.tidemark.http.resource.register;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.register.Document;
import io.tidemark.http.api.register.ErasedDocumentName;
import io.tidemark.http.api.transaction.Reason;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Ending;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.Services;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.service.request.Problem.Code;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code /v1/namespaces/{name}/refs}: the numbers of documents. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "IDs")
final class RefsResource {

  private static final String NAMESPACES = "/v1/namespaces/";
  private static final String REFS = "/refs/";
  private static final String CANCEL = "/cancel";

  private final Services services;

  RefsResource(Services services) {
    this.services = services;
  }

  /** Get a document's ID and state. */
  @Get("/{name}/refs/{+ref}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.ISSUE, or = Permission.READ)
  @Parameter(
      name = "ref",
      in = ParameterIn.PATH,
      description = "the document's reference, which may have slashes")
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.REF_NOT_FOUND})
  Document getDocument(Exchange exchange, @PathVariable String name) {
    DocumentService documents = services.open().documents();
    return Document.of(documents.find(exchange.context(), Requests.namespace(name), ref(exchange)));
  }

  /**
   * Cancel a document. Its ID is never issued again, and repeating the request changes nothing.
   *
   * @param unambiguous {@code true} to refuse a ref that is also the ID of another document
   * @param dryRun whether to only check the request
   */
  @Post("/{name}/refs/{+ref}/cancel")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ISSUE)
  @Parameter(
      name = "ref",
      in = ParameterIn.PATH,
      description = "the document's reference, which may have slashes")
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.REF_NOT_FOUND, Code.REF_AMBIGUOUS, Code.BOOKS_CLOSED})
  @Irreversible("a cancelled document stays cancelled; a replacement needs a new ref")
  Document cancelDocument(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable String unambiguous,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @Body Reason body) {
    boolean refusesAmbiguity = Requests.flag("unambiguous", unambiguous);
    String rest = ref(exchange);
    String ref = rest.substring(0, rest.lastIndexOf(CANCEL));
    String reason = Objects.requireNonNullElse(body.reason(), "");
    DocumentService documents = services.open().documents();
    if (refusesAmbiguity) {
      documents.requireUnambiguous(exchange.context(), Requests.namespace(name), ref);
    }
    Document document =
        services.change(
            exchange,
            dryRun,
            context ->
                Document.of(documents.cancel(context, Requests.namespace(name), ref, reason)));
    new Ending(document.state(), document.reason(), document.cancelledAt(), document.cancelledBy())
        .warnIfEarlier(exchange, reason);
    return document;
  }

  /**
   * Erase a document's reference; its number stays assigned.
   *
   * @param dryRun whether to only check the request
   */
  @Delete("/{name}/refs/{+ref}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MANAGE)
  @Parameter(
      name = "ref",
      in = ParameterIn.PATH,
      description = "the document's reference, which may have slashes")
  @EmptyBody
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.REF_NOT_FOUND})
  @Irreversible("the text of an erased ref can't be brought back")
  ErasedDocumentName eraseDocumentName(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun) {
    DocumentService documents = services.open().documents();
    return services.change(
        exchange,
        dryRun,
        context -> {
          documents.erase(context, Requests.namespace(name), ref(exchange));
          return new ErasedDocumentName(true);
        });
  }

  /** Reads the raw path, because Micronaut decodes a plus as a space, as in form data. */
  private static String ref(Exchange exchange) {
    String path = exchange.getUri().getPath();
    return path.substring(path.indexOf(REFS, NAMESPACES.length()) + REFS.length());
  }
}
