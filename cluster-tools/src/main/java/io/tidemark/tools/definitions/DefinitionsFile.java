package io.tidemark.tools.definitions;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.NameChecks;
import io.tidemark.http.api.definition.Definition.ObjectType;
import io.tidemark.node.support.UnicodeText;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.definitions.YamlValue.Members;
import io.tidemark.tools.definitions.YamlValue.Scalar;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file of definitions. Reading checks its syntax, its sections and its names. The fields of each
 * object are left to the server.
 */
public final class DefinitionsFile {
  static final String TENANTS = "tenants";
  static final String NAMESPACES = "namespaces";
  static final String TOKEN_ISSUERS = "token_issuers";

  private static final int MEBIBYTES_MAX = 16;

  private final String name;
  private final List<FileEntry> entries = new ArrayList<>();
  private final List<String> mistakes = new ArrayList<>();

  /**
   * One object of the file.
   *
   * @param tenant the tenant that it belongs to, or is
   */
  record FileEntry(Subject subject, String tenant, Members fields) {}

  private DefinitionsFile(String name) {
    this.name = name;
  }

  /** Reads a file in YAML or JSON. */
  public static DefinitionsFile read(Path path) throws DefinitionsException {
    try (InputStream in = Files.newInputStream(path)) {
      return read(path.toString(), in);
    } catch (NoSuchFileException _) {
      throw new DefinitionsException(
          "there is no file %s; 'tidemark definitions export' prints one".formatted(path));
    } catch (IOException e) {
      throw new DefinitionsException("%s can't be read: %s".formatted(path, e.getMessage()));
    }
  }

  /**
   * @param name what messages call the input
   */
  static DefinitionsFile read(String name, InputStream in)
      throws IOException, DefinitionsException {
    byte[] bytes = in.readNBytes((MEBIBYTES_MAX << 20) + 1);
    if (bytes.length > MEBIBYTES_MAX << 20) {
      throw new DefinitionsException(
          "%s is larger than %d MiB; use a file for each tenant".formatted(name, MEBIBYTES_MAX));
    }
    DefinitionsFile file = new DefinitionsFile(name);
    String text = UnicodeText.decode(bytes);
    try {
      if (UnicodeText.isValid(new ByteArrayInputStream(bytes), UnicodeText.charset(bytes))) {
        file.addSections(YamlReader.read(text));
      } else {
        file.addMistake(
            (int) text.substring(0, text.indexOf(UnicodeText.REPLACEMENT) + 1).lines().count(),
            "there is a character that is not in UTF-8; save the file as UTF-8");
      }
    } catch (YamlReader.MalformedException e) {
      file.addMistake(e.line(), String.valueOf(e.getMessage()));
    }
    if (!file.mistakes.isEmpty()) {
      throw DefinitionsException.ofMistakes(ExitCode.FAILED, file.mistakes);
    }
    return file;
  }

  /**
   * Makes a cluster match this file, without asking or printing anything. Changes nothing if the
   * cluster refuses any part.
   *
   * @param client needs a key with the role {@code config-writer} or {@code root}, unless access is
   *     off and the file has only namespaces of the default tenant
   */
  public void applyTo(ApiClient client) throws DefinitionsException {
    DefinitionsApi api = new DefinitionsApi(client);
    Plan plan = new Planner(api, this, _ -> {}).plan(Optional.empty());
    new Applier(api, plan, _ -> {}).apply();
  }

  /** Returns the objects in the order of the file. */
  List<FileEntry> entries() {
    return entries;
  }

  /** Returns a message with its place, in the form that editors and CI systems recognize. */
  String at(int line, String message) {
    return "%s:%d: %s".formatted(name, line, message);
  }

  private void addSections(YamlValue document) {
    if (!(document instanceof Members sections) || sections.members().isEmpty()) {
      addMistake(
          document.line(),
          "the file must have '%s:' or '%s:', as the output of 'tidemark definitions export' has"
              .formatted(TENANTS, TOKEN_ISSUERS));
      return;
    }
    sections
        .members()
        .forEach((section, value) -> {
          if (section.equals(TENANTS)) {
            named(section, value).forEach(this::addTenant);
          } else if (section.equals(TOKEN_ISSUERS)) {
            named(section, value).forEach(this::addTokenIssuer);
          } else if (!section.startsWith("x-")) { // A place for anchors, as in Compose files.
            addMistake(
                value.line(),
                "%s is not a section; there are %s and %s, and a tenant such as default has %s"
                    .formatted(section, TENANTS, TOKEN_ISSUERS, NAMESPACES));
          }
        });
  }

  private void addTenant(String tenant, YamlValue value) {
    Subject subject = new Subject(ObjectType.TENANT, "", tenant);
    Map<String, YamlValue> fields = new LinkedHashMap<>(members(subject.toString(), value));
    YamlValue namespaces = fields.remove(NAMESPACES);
    entries.add(new FileEntry(subject, tenant, new Members(value.line(), fields)));
    if (namespaces != null) {
      named(NAMESPACES, namespaces)
          .forEach((namespace, rule) ->
              add(new Subject(ObjectType.NAMESPACE, tenant, namespace), tenant, rule));
    }
  }

  private void addTokenIssuer(String issuer, YamlValue value) {
    String tenant =
        value instanceof Members fields
                && fields.members().get("tenant") instanceof Scalar(_, String given)
            ? given
            : TenantId.DEFAULT.value();
    add(new Subject(ObjectType.TOKEN_ISSUER, "", issuer), tenant, value);
  }

  private void add(Subject subject, String tenant, YamlValue value) {
    if (value instanceof Members fields) {
      entries.add(new FileEntry(subject, tenant, fields));
    } else {
      addMistake(value.line(), subject + " must have its 'field: value' lines indented below it");
    }
  }

  /** Returns the members of a section, whose names become parts of paths. */
  private Map<String, YamlValue> named(String section, YamlValue value) {
    Map<String, YamlValue> members = members(section, value);
    members.forEach((name, member) -> {
      if (!NamespaceName.isValid(name)) {
        addMistake(
            member.line(),
            "'%s' %s".formatted(name, NameChecks.NOT_A_NAMESPACE.replace("namespace", "valid")));
      }
    });
    return members;
  }

  private Map<String, YamlValue> members(String owner, YamlValue value) {
    if (value instanceof Members members) {
      return members.members();
    }
    if (value.plain() != null) {
      addMistake(
          value.line(),
          owner + " must have 'name:' lines indented below it, not a list or a single value");
    }
    return Map.of();
  }

  private void addMistake(int line, String cause) {
    mistakes.add(at(line, cause));
  }
}
