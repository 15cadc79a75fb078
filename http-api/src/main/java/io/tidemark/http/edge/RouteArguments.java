package io.tidemark.http.edge;

import io.micronaut.core.annotation.AnnotationMetadata;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.core.type.Argument;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Header;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.web.router.MethodBasedRouteMatch;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.RecordBinder;
import io.tidemark.http.problem.HttpProblems;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Binds the parameters of a resource method.
 *
 * <ul>
 *   <li>An {@link Exchange} is the current request.
 *   <li>A {@link Body} is a record, bound by {@link RecordBinder}, or a {@code byte[]}.
 *   <li>A {@link PathVariable}, {@link QueryValue} or {@link Header} is a {@code String}, an enum,
 *       a {@code boolean}, or an {@code int} with {@link Min} and {@link Max}. It is null if it is
 *       absent and has no default.
 *   <li>A {@code List<String>} has the values of a query parameter that may repeat.
 * </ul>
 */
final class RouteArguments {

  private RouteArguments() {}

  static @Nullable Object[] bind(
      MethodBasedRouteMatch<?, ?> route, Exchange exchange, byte[] body) {
    if (route.hasAnnotation(EmptyBody.class)) {
      Requests.check(Requests.fields(body));
    }
    Argument<?>[] parameters = route.getArguments();
    @Nullable Object[] values = new @Nullable Object[parameters.length];
    for (int i = 0; i < values.length; i++) {
      Argument<?> parameter = parameters[i];
      if (parameter.getType() == Exchange.class) {
        values[i] = exchange;
      } else if (parameter.isAnnotationPresent(Body.class)) {
        values[i] =
            parameter.getType() == byte[].class
                ? body
                : Requests.bind(Requests.fields(body), parameter.getType());
      } else if (parameter.getType() == List.class) {
        values[i] = exchange.request().getParameters().getAll(name(parameter));
      } else {
        values[i] = scalar(route, exchange, parameter);
      }
    }
    return values;
  }

  private static @Nullable Object scalar(
      MethodBasedRouteMatch<?, ?> route, Exchange exchange, Argument<?> parameter) {
    AnnotationMetadata annotations = parameter.getAnnotationMetadata();
    String name = name(parameter);
    Optional<String> given;
    if (annotations.hasAnnotation(PathVariable.class)) {
      given = Optional.ofNullable(route.getVariableValues().get(name)).map(Object::toString);
    } else if (annotations.hasAnnotation(Header.class)) {
      given = Optional.ofNullable(exchange.request().getHeaders().get(name));
    } else {
      given = exchange.parameter(name);
    }
    Optional<String> text = given.or(() -> annotations.stringValue(Bindable.class, "defaultValue"));
    return text.isEmpty() ? null : convert(name, text.get(), parameter);
  }

  private static String name(Argument<?> parameter) {
    return parameter
        .getAnnotationMetadata()
        .stringValue(Bindable.class)
        .orElse(parameter.getName());
  }

  private static Object convert(String name, String text, Argument<?> parameter) {
    Class<?> type = parameter.getType();
    if (type.isEnum()) {
      return ApiNames.find(type, text)
          .orElseThrow(() -> HttpProblems.invalid(name, "must be one of " + ApiNames.list(type)));
    }
    if (parameter.getWrapperType() == Boolean.class) {
      if (name.equals(Irreversible.DRY_RUN) && QueryCheck.isOff(text)) {
        return false; // As on the routes that have no dry run.
      }
      return Requests.flag(name, text);
    }
    if (parameter.getWrapperType() == Integer.class) {
      long min = parameter.getAnnotationMetadata().longValue(Min.class, "value").orElseThrow();
      long max = parameter.getAnnotationMetadata().longValue(Max.class, "value").orElseThrow();
      if (!text.matches("[0-9]{1,9}") || Long.parseLong(text) < min || Long.parseLong(text) > max) {
        throw HttpProblems.invalid(name, "must be an integer from %d to %d".formatted(min, max));
      }
      return Integer.valueOf(text);
    }
    return text;
  }
}
