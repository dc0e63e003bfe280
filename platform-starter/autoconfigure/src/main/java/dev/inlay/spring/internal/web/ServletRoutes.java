package dev.inlay.spring.internal.web;

import dev.inlay.message.InvokeRequest;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletRegistration;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collection;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.web.HttpMediaTypeException;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;
import reactor.core.publisher.Mono;

/** The routes of a Spring MVC application: its servlets, its handler mappings, and its filters. */
public record ServletRoutes(ApplicationContext context) implements Routes {

    static final String DISPATCHER = "dispatcherServlet";

    /** Spring Boot registers it as a proxy. */
    private static final String SECURITY_FILTER = "springSecurityFilterChain";

    @Override
    public Mono<Presence> find(InvokeRequest request) {
        return Mono.fromCallable(() -> lookUp(request));
    }

    private Presence lookUp(InvokeRequest request) throws Exception {
        ServletContext servlets = context instanceof WebApplicationContext web ? web.getServletContext() : null;
        if (servlets == null || !servlets.getContextPath().isEmpty()) {
            return Presence.UNKNOWN;
        }
        String path = "/" + request.method();
        boolean reachesDispatcher = false;
        for (ServletRegistration servlet : servlets.getServletRegistrations().values()) {
            if (isDispatcher(servlet)) {
                reachesDispatcher = servlet.getMappings().contains("/");
            } else if (matches(servlet.getMappings(), path)) {
                return Presence.PRESENT;
            }
        }
        if (!reachesDispatcher || !request.query().isEmpty()) {
            return Presence.UNKNOWN;
        } else if (hasHandler(LookupRequest.of(request, servlets))) {
            return Presence.PRESENT;
        }
        return servlets.getFilterRegistrations().values().stream().anyMatch(filter -> mayServe(filter, path))
                ? Presence.FILTERED
                : Presence.ABSENT;
    }

    /** A subclass may find handlers in another way. */
    private static boolean isDispatcher(ServletRegistration servlet) {
        return servlet.getName().equals(DISPATCHER)
                && DispatcherServlet.class.getName().equals(servlet.getClassName());
    }

    private boolean hasHandler(HttpServletRequest request) throws Exception {
        ServletRequestPathUtils.parseAndCache(request);
        for (HandlerMapping mapping : BeanFactoryUtils.beansOfTypeIncludingAncestors(
                        context, HandlerMapping.class, true, false)
                .values()) {
            if (hasHandler(mapping, request)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasHandler(HandlerMapping mapping, HttpServletRequest request) throws Exception {
        try {
            HandlerExecutionChain chain = mapping.getHandler(request);
            return chain != null && RouteHeaderInterceptor.isRoute(chain.getHandler(), request);
        } catch (HttpRequestMethodNotSupportedException e) {
            return false;
        } catch (HttpMediaTypeException e) {
            // The route is there, and the response says what is wrong with it.
            return true;
        }
    }

    private static boolean mayServe(FilterRegistration filter, String path) {
        return !filter.getName().equals(SECURITY_FILTER)
                && !Routes.isFrameworkFilter(String.valueOf(filter.getClassName()))
                && (!filter.getServletNameMappings().isEmpty() || matches(filter.getUrlPatternMappings(), path));
    }

    /** By the rules of the Servlet API, apart from the default servlet. */
    private static boolean matches(Collection<String> patterns, String path) {
        return patterns.stream().anyMatch(pattern -> {
            if (pattern.endsWith("/*")) {
                return (path + "/").startsWith(pattern.substring(0, pattern.length() - 1));
            }
            return pattern.startsWith("*") ? path.endsWith(pattern.substring(1)) : pattern.equals(path);
        });
    }
}
