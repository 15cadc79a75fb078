package io.tidemark.http;

import io.tidemark.http.RunningServer.Reply;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The base of tests of the register. Their JSON has apostrophes for quotation marks. */
abstract class RegisterServer extends SharedServer {

  static String json(String text) {
    return text.replace('\'', '"');
  }

  static void gapless(String name, String template, String... fields) throws Exception {
    String more = fields.length == 0 ? "" : "," + String.join(",", fields);
    createNamespace(
        name,
        json("{'kind':'sequence','mode':'gapless','template':'%s'%s}".formatted(template, more)));
  }

  static Reply generate(String name, String query, String... headers) throws Exception {
    return server.post("/generate?namespace=" + name + "&" + query, "", headers);
  }

  static String id(Reply reply) {
    return ok(reply).path("id").asString();
  }

  static Reply open(String id, String items, String... headers) throws Exception {
    return server.put("/v1/transactions/" + id, json("{'reserve':[" + items + "]}"), headers);
  }

  static Reply commit(String id) throws Exception {
    return server.post("/v1/transactions/" + id + "/commit", "");
  }

  /** Imports rows with the named options turned on. */
  static Reply importRows(String name, String rows, String... options) throws Exception {
    String flags = Stream.of(options).map(",'%s':true"::formatted).collect(Collectors.joining());
    return server.post(
        "/v1/namespaces/" + name + "/documents/import",
        json("{'documents':[%s]%s}".formatted(rows, flags)));
  }

  static Reply cancel(String name, String id, String reason) throws Exception {
    return server.post(
        "/v1/namespaces/" + name + "/documents/cancel",
        json("{'id':'%s','reason':'%s'}".formatted(id, reason)));
  }

  /** Returns some fields of each document of a namespace. */
  static List<String> listed(String name, String fields, String... headers) throws Exception {
    return each(
        ok(server.get("/v1/namespaces/" + name + "/documents", headers)).path("documents"), fields);
  }

  static List<String> each(JsonNode array, String fields) {
    return array.valueStream().map(item -> fields(item, fields)).toList();
  }

  /** Returns the values of fields. Both names and values are separated by spaces. */
  static String fields(JsonNode object, String names) {
    return Stream.of(names.split(" ", -1))
        .map(name -> object.required(name).toString().replace("\"", ""))
        .collect(Collectors.joining(" "));
  }
}
