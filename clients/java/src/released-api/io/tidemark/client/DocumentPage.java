package io.tidemark.client;

import java.util.List;
import java.util.Optional;

public record DocumentPage(List<Document> documents, Optional<String> nextPageToken) {}
