package dev.inlay.spring.dashboard.internal;

import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.page.PageRequest;
import dev.inlay.dashboard.internal.page.PageResponse;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.message.MessageHeaders;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.util.ServletRequestPathUtils;
import reactor.core.publisher.Mono;

/** Serves the dashboard with Spring MVC. */
record ServletHandler(EmbeddedDashboard dashboard, DashboardAuthorization authorization) implements HttpRequestHandler {

    private static final String CSRF_TOKEN = "org.springframework.security.web.csrf.CsrfToken";

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Access access = authorization.accessOf(callerOf(request));
        PageResponse answer = Objects.requireNonNull(
                dashboard.answer(convert(request), access).block());
        byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
        response.setStatus(answer.status());
        answer.forEachHeader(response::addHeader);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    private DashboardAuthorization.Caller callerOf(HttpServletRequest request) {
        // The request hides an anonymous user, by which Spring Security shows that it would offer a login.
        Principal user = authorization.usesSpringSecurity()
                ? SecurityContextHolder.getContext().getAuthentication()
                : null;
        return new DashboardAuthorization.Caller(
                user, request.getAttribute(CSRF_TOKEN), user != null, addressOf(request), request.isSecure());
    }

    /** Null if a filter has replaced the address by a name. */
    private static @Nullable InetAddress addressOf(HttpServletRequest request) {
        try {
            return InetAddress.ofLiteral(request.getRemoteAddr());
        } catch (IllegalArgumentException noLiteral) {
            return null;
        }
    }

    private PageRequest convert(HttpServletRequest request) throws IOException {
        MessageHeaders.Builder headers = MessageHeaders.builder();
        for (String name : Collections.list(request.getHeaderNames())) {
            Collections.list(request.getHeaders(name)).forEach(value -> headers.add(name, value));
        }
        // A filter may have read the body. The container limits its size.
        Map<String, String> form = new HashMap<>();
        if (request.getMethod().equals("POST")) {
            request.setCharacterEncoding(StandardCharsets.UTF_8.name());
            request.getParameterMap().forEach((name, values) -> form.put(name, values[0]));
        }
        return new PageRequest(
                new HttpVerb(request.getMethod()),
                dashboard.uriOf(
                        ServletRequestPathUtils.parseAndCache(request).pathWithinApplication(),
                        request.getQueryString()),
                headers.build(),
                Mono.just(form));
    }
}
