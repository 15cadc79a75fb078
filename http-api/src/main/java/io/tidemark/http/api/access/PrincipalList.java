package io.tidemark.http.api.access;

import java.util.List;

/**
 * The names of principals.
 *
 * @param principals those that have a name that the caller may see, in the order of the request
 */
public record PrincipalList(List<NamedPrincipal> principals) {}
