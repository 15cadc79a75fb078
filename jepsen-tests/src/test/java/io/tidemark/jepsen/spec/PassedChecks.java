package io.tidemark.jepsen.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A file with a line for each run of TLC that has passed: its name, and its inputs' checksum. */
record PassedChecks(Path file) {

  boolean contains(String run, String checksum) throws IOException {
    return checksum.equals(read().get(run));
  }

  void put(String run, String checksum) throws IOException {
    Map<String, String> checksums = read();
    checksums.put(run, checksum);
    Files.write(
        file,
        checksums.entrySet().stream().map(each -> each.getKey() + "\t" + each.getValue()).toList());
  }

  private Map<String, String> read() throws IOException {
    Map<String, String> checksums = new TreeMap<>();
    if (Files.exists(file)) {
      Files.readAllLines(file).stream()
          .map(line -> line.split("\t", -1))
          .filter(fields -> fields.length == 2)
          .forEach(fields -> checksums.put(fields[0], fields[1]));
    }
    return checksums;
  }
}
