package dev.inlay.spring.dashboard.internal;

import dev.inlay.dashboard.internal.page.PageRequest;
import dev.inlay.dashboard.internal.page.PageResponse;
import dev.inlay.dashboard.internal.viewer.Access;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.NetUtil;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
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
        answer.headers().forEach(header -> response.addHeader(header.getKey(), header.getValue()));
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    private DashboardAuthorization.Caller callerOf(HttpServletRequest request) {
        // The request hides an anonymous user, by which Spring Security shows that it would offer a login.
        Principal user = authorization.usesSpringSecurity()
                ? SecurityContextHolder.getContext().getAuthentication()
                : null;
        return new DashboardAuthorization.Caller(
                user,
                request.getAttribute(CSRF_TOKEN),
                user != null,
                NetUtil.createInetAddressFromIpAddressString(request.getRemoteAddr()),
                request.isSecure());
    }

    private PageRequest convert(HttpServletRequest request) throws IOException {
        HttpHeaders headers = new DefaultHttpHeaders();
        for (String name : Collections.list(request.getHeaderNames())) {
            headers.add(name, Collections.list(request.getHeaders(name)));
        }
        // A filter may have read the body. The container limits its size.
        Map<String, String> form = new HashMap<>();
        if (request.getMethod().equals("POST")) {
            request.setCharacterEncoding(StandardCharsets.UTF_8.name());
            request.getParameterMap().forEach((name, values) -> form.put(name, values[0]));
        }
        return new PageRequest(
                HttpMethod.valueOf(request.getMethod()),
                dashboard.uriOf(
                        ServletRequestPathUtils.parseAndCache(request).pathWithinApplication(),
                        request.getQueryString()),
                headers,
                Mono.just(form));
    }
}
