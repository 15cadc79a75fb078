package io.tidemark.tools.definitions;

import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.definitions.YamlValue.Items;
import io.tidemark.tools.definitions.YamlValue.Members;
import io.tidemark.tools.definitions.YamlValue.Scalar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Reads YAML 1.2, which includes JSON, with anchors and merge keys. Jackson's parser would resolve
 * neither.
 */
final class YamlReader {
  private static final int DEPTH_MAX = 16;

  /** Aliases can multiply a small file. */
  private static final int VALUES_MAX = 2_000_000;

  /** Other spellings, such as 010, differ between YAML's versions, so they stay text. */
  private static final Pattern JSON_NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]{0,30})(\\.[0-9]{1,30})?");

  /** The library refuses tabs between tokens, where JSON has them. */
  private static final Pattern JSON_TABS =
      Pattern.compile("(?m)^[ \t]+|(?<=\":)\t+|(?<![ \t])[ \t]++$");

  private static final Set<Tag> TAGS =
      Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL, Tag.MAP, Tag.SEQ, Tag.ENV_TAG);

  private static final String QUOTE_ADVICE =
      "; put text in quotes if it begins with { or *, or has a colon and a space";

  private int values;

  private YamlReader() {}

  /** The text is not usable YAML. */
  static final class MalformedException extends Exception {
    private static final long serialVersionUID = 1;
    private final int line;

    MalformedException(int line, String cause) {
      super(cause);
      this.line = line;
    }

    int line() {
      return line;
    }
  }

  /** Returns the only document of a text; null as a scalar if there is none. */
  static YamlValue read(String text) throws MalformedException {
    boolean isJson = text.stripLeading().startsWith("{");
    List<Node> documents = compose(isJson ? JSON_TABS.matcher(text).replaceAll(" ") : text);
    if (documents.size() > 1) {
      throw new MalformedException(
          line(documents.get(1)), "a second document begins here; join it with the first");
    }
    return documents.isEmpty()
        ? new Scalar(1, null)
        : new YamlReader().value(documents.getFirst(), line(documents.getFirst()), 0);
  }

  private static List<Node> compose(String text) throws MalformedException {
    LoadSettings settings =
        LoadSettings.builder()
            .setSchema(new CoreSchema())
            .setCodePointLimit(Integer.MAX_VALUE)
            .setMaxAliasesForCollections(VALUES_MAX)
            .build();
    try {
      List<Node> documents = new ArrayList<>();
      for (Node document : new Compose(settings).composeAllFromString(text)) {
        if (!document.getTag().equals(Tag.NULL)) {
          documents.add(document);
        }
      }
      return documents;
    } catch (MarkedYamlEngineException e) {
      throw explained(e);
    } catch (ReaderException e) {
      int at = text.indexOf(e.getCodePoint());
      throw new MalformedException(
          (int) text.substring(0, at + 1).lines().count(),
          "the character U+%04X is not allowed; remove it".formatted(e.getCodePoint()));
    } catch (YamlEngineException e) {
      throw new MalformedException(1, String.valueOf(e.getMessage()));
    } catch (StackOverflowError _) {
      throw new MalformedException(1, "values are nested too deeply");
    }
  }

  private static MalformedException explained(MarkedYamlEngineException e) {
    String problem = String.valueOf(e.getProblem());
    int found = line(e.getProblemMark());
    int began = e.getContextMark().isPresent() ? line(e.getContextMark()) : found;
    if (problem.contains("TAB")) {
      return new MalformedException(found, "YAML doesn't allow a tab here; use spaces");
    }
    if (problem.contains("character '`'")) {
      return new MalformedException(found, "YAML can't begin a value with `; remove or quote it");
    }
    if (problem.contains("end of stream") || problem.contains("<stream end>")) {
      return new MalformedException(began, "a quote or a bracket opens here, and never closes");
    }
    if (problem.startsWith("could not find expected ':'")) {
      return new MalformedException(began, "a colon and a space must follow the name");
    }
    if (problem.startsWith("expected <") || problem.startsWith("mapping values")) {
      return new MalformedException(
          found,
          "this doesn't fit here; check the indentation and the colon, also of the line above"
              + QUOTE_ADVICE);
    }
    return new MalformedException(found, problem.replaceAll("\\s+", " ") + QUOTE_ADVICE);
  }

  private YamlValue value(Node node, int line, int depth) throws MalformedException {
    if (depth > DEPTH_MAX || ++values > VALUES_MAX) {
      throw new MalformedException(
          line,
          depth > DEPTH_MAX
              ? "values are nested too deeply, or an alias contains itself"
              : "there are more than %d values; split the file".formatted(VALUES_MAX));
    }
    if (!TAGS.contains(node.getTag())) {
      throw new MalformedException(
          line,
          "the tag %s is not supported; write the value itself, in quotes if it begins with !"
              .formatted(node.getTag()));
    }
    return switch (node) {
      case MappingNode mapping -> members(mapping, line, depth);
      case SequenceNode sequence -> {
        List<YamlValue> items = new ArrayList<>();
        for (Node item : sequence.getValue()) {
          items.add(value(item, line(item), depth + 1));
        }
        yield new Items(line, items);
      }
      case ScalarNode scalar -> new Scalar(line, plain(scalar));
      default -> throw new IllegalStateException("unexpected " + node.getNodeType());
    };
  }

  private Members members(MappingNode mapping, int line, int depth) throws MalformedException {
    Map<String, YamlValue> members = new LinkedHashMap<>();
    for (NodeTuple member : mapping.getValue()) {
      int at = line(member.getKeyNode());
      if (!(member.getKeyNode() instanceof ScalarNode name)) {
        throw new MalformedException(at, "a name must be text" + QUOTE_ADVICE);
      }
      YamlValue earlier = members.put(name.getValue(), value(member.getValueNode(), at, depth + 1));
      if (earlier != null) {
        throw new MalformedException(
            at, "%s is also on line %d; keep one".formatted(name.getValue(), earlier.line()));
      }
    }
    return new Members(line, members);
  }

  private static @Nullable Object plain(ScalarNode scalar) {
    Tag tag = scalar.getTag();
    String text = scalar.getValue();
    if (tag.equals(Tag.NULL)) {
      return null;
    }
    if (tag.equals(Tag.BOOL) && (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"))) {
      return Boolean.valueOf(text);
    }
    boolean isNumber = tag.equals(Tag.INT) || tag.equals(Tag.FLOAT);
    return isNumber && JSON_NUMBER.matcher(text).matches()
        ? ApiJson.readInput(text).numberValue()
        : text;
  }

  private static int line(Node node) {
    return line(node.getStartMark());
  }

  private static int line(Optional<Mark> mark) {
    return mark.map(Mark::getLine).orElse(0) + 1;
  }
}
