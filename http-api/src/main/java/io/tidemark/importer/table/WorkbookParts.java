package io.tidemark.importer.table;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/** Finds the parts of a workbook as fastexcel does, for the formatting that it doesn't report. */
final class WorkbookParts implements Closeable {

  private final ZipFile zip;
  private final Map<String, ZipArchiveEntry> entries = new HashMap<>();
  private final Map<String, String> targets = new HashMap<>();
  private String styles = "";
  private String sharedStrings = "";

  WorkbookParts(FileContent content) throws IOException, XMLStreamException {
    this.zip = archive(content);
    try {
      Collections.list(zip.getEntries())
          .forEach(each -> entries.putIfAbsent(key(each.getName()), each));
      readRelationships(readContentTypes());
    } catch (IOException | XMLStreamException | RuntimeException e) {
      zip.close();
      throw e;
    }
  }

  static ZipFile archive(FileContent content) throws IOException {
    ZipFile.Builder builder =
        switch (content) {
          case FileContent.OnDisk(Path path) -> ZipFile.builder().setPath(path);
          case FileContent.InMemory(byte[] bytes) ->
              ZipFile.builder().setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes));
        };
    return builder.setIgnoreLocalFileHeader(true).get();
  }

  /** Returns the form in which the names of parts are compared. */
  static String key(String name) {
    return name.substring(name.startsWith("/") ? 1 : 0).toLowerCase(Locale.ROOT);
  }

  /** Returns the name of the main part. */
  private String readContentTypes() throws IOException, XMLStreamException {
    String main = "/xl/workbook.xml";
    try (XmlPart xml = open("[Content_Types].xml")) {
      while (xml.next("Override", "Types")) {
        String type = xml.attribute("ContentType");
        if (type.endsWith("spreadsheetml.styles+xml")) {
          styles = xml.attribute("PartName");
        } else if (type.endsWith("spreadsheetml.sharedStrings+xml")) {
          sharedStrings = xml.attribute("PartName");
        } else if (type.endsWith("sheet.main+xml")
            || type.endsWith("sheet.macroEnabled.main+xml")) {
          main = xml.attribute("PartName");
        }
      }
    }
    return main;
  }

  private void readRelationships(String main) throws IOException, XMLStreamException {
    String folder = main.substring(0, main.lastIndexOf('/') + 1);
    try (XmlPart xml = open(folder + "_rels/" + main.substring(folder.length()) + ".rels")) {
      while (xml.next("Relationship", "Relationships")) {
        String target = xml.attribute("Target");
        String name = target.startsWith("/") ? target : folder + target;
        if (has(name)) {
          targets.put(xml.attribute("Id"), name);
        }
      }
    }
  }

  String styles() {
    return styles;
  }

  String sharedStrings() {
    return sharedStrings;
  }

  String sheet(String relationshipId) {
    return targets.getOrDefault(relationshipId, "");
  }

  boolean has(String name) {
    return entries.containsKey(key(name));
  }

  XmlPart open(String name) throws IOException, XMLStreamException {
    ZipArchiveEntry entry = entries.get(key(name));
    if (entry == null) {
      throw Workbook.damaged();
    }
    return new XmlPart(zip.getInputStream(entry));
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
