package io.tidemark.importer.table;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** A cursor over the elements of one part of a workbook that has passed {@link WorkbookCheck}. */
final class XmlPart implements AutoCloseable {

  private final InputStream in;
  private final XMLStreamReader xml;

  XmlPart(InputStream in) throws XMLStreamException {
    this.in = in;
    this.xml = parsers().createXMLStreamReader(in);
  }

  static XMLInputFactory parsers() {
    XMLInputFactory parsers = new InputFactoryImpl();
    parsers.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    parsers.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return parsers;
  }

  /** Moves to the next element at any depth. Returns false at the end of the named one. */
  boolean nextIn(String ancestor) throws XMLStreamException {
    while (xml.hasNext()) {
      int event = xml.next();
      if (event == XMLStreamConstants.START_ELEMENT) {
        return true;
      } else if (event == XMLStreamConstants.END_ELEMENT && name().equals(ancestor)) {
        return false;
      }
    }
    return false;
  }

  /** As {@link #nextIn}, but passes over elements with other names. */
  boolean next(String element, String ancestor) throws XMLStreamException {
    while (nextIn(ancestor)) {
      if (name().equals(element)) {
        return true;
      }
    }
    return false;
  }

  /** Moves to the end of the current element. */
  void skip() throws XMLStreamException {
    next("", name());
  }

  String name() {
    return xml.getLocalName();
  }

  String text() throws XMLStreamException {
    return xml.getElementText();
  }

  /** Returns an attribute; empty if it is missing. */
  String attribute(String name) {
    return Objects.toString(xml.getAttributeValue(null, name), "");
  }

  /** Returns an attribute that points into a list, by default at its first item. */
  int index(String name) {
    String index = attribute(name);
    return index.isEmpty() ? 0 : Math.max(0, Integer.parseInt(index));
  }

  @Override
  public void close() {
    try {
      in.close();
    } catch (IOException e) {
      throw Workbook.damaged();
    }
  }
}
