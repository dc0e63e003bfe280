package dev.inlay.spring.internal.web;

import dev.inlay.message.InvokeRequest;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletContext;
import jakarta.servlet.http.HttpServletMapping;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.MappingMatch;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/**
 * A request without a connection, a body or a query, for handler mappings to look at. It is for the servlet at {@code /} of the root context.
 * A proxy, because each version of the Servlet API adds methods. Those that a lookup should not need fail.
 */
final class LookupRequest implements InvocationHandler {

    private static final String HOST = "localhost";

    private final InvokeRequest request;
    private final ServletContext servlets;
    private final Map<String, @Nullable Object> attributes = new HashMap<>();

    private LookupRequest(InvokeRequest request, ServletContext servlets) {
        this.request = request;
        this.servlets = servlets;
    }

    static HttpServletRequest of(InvokeRequest request, ServletContext servlets) {
        return (HttpServletRequest) Proxy.newProxyInstance(
                HttpServletRequest.class.getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                new LookupRequest(request, servlets));
    }

    @Override
    @SuppressWarnings("JdkObsolete") // The Servlet API has them.
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments) {
        Object[] given = Objects.requireNonNullElse(arguments, new Object[0]);
        String name = given.length > 0 && given[0] instanceof String text ? text : "";
        String path = "/" + request.method();
        return switch (method.getName()) {
            case "getMethod" -> request.verb();
            case "getRequestURI", "toString" -> path;
            case "getRequestURL" -> new StringBuffer("http://" + HOST + path);
            case "getServletPath" -> UriUtils.decode(path, StandardCharsets.UTF_8);
            case "getContextPath" -> "";
            case "getHttpServletMapping" -> new DefaultMapping();
            case "getDispatcherType" -> DispatcherType.REQUEST;
            case "getServletContext" -> servlets;
            case "getScheme" -> "http";
            case "getServerName" -> HOST;
            case "getServerPort" -> 80;
            case "getLocale" -> Locale.getDefault();
            case "getContentType" -> request.contentType();
            case "getContentLength" -> (int) request.body().length();
            case "getContentLengthLong" -> request.body().length();
            case "getHeader" -> request.headers().first(name.toLowerCase(Locale.ROOT));
            case "getHeaders" -> Collections.enumeration(request.headers().all(name.toLowerCase(Locale.ROOT)));
            case "getHeaderNames" -> Collections.enumeration(headerNames());
            case "getParameterMap" -> Map.of();
            case "getParameterNames" -> Collections.emptyEnumeration();
            case "getAttribute" -> attributes.get(name);
            case "getAttributeNames" -> Collections.enumeration(List.copyOf(attributes.keySet()));
            case "setAttribute" -> attributes.put(name, given[1]);
            case "removeAttribute" -> attributes.remove(name);
            case "getPathInfo",
                    "getQueryString",
                    "getParameter",
                    "getParameterValues",
                    "getCharacterEncoding",
                    "getCookies" -> null;
            default -> throw new UnsupportedOperationException("a lookup of a route has no " + method.getName());
        };
    }

    private List<String> headerNames() {
        List<String> names = new ArrayList<>();
        request.headers().forEach((name, values) -> names.add(name));
        return names;
    }

    private static final class DefaultMapping implements HttpServletMapping {

        @Override
        public String getMatchValue() {
            return "";
        }

        @Override
        public String getPattern() {
            return "/";
        }

        @Override
        public String getServletName() {
            return ServletRoutes.DISPATCHER;
        }

        @Override
        public MappingMatch getMappingMatch() {
            return MappingMatch.DEFAULT;
        }
    }
}
