package dev.inlay.spring.dashboard.internal;

import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.ApplicationViewer;
import dev.inlay.dashboard.internal.viewer.RequestCookies;
import dev.inlay.dashboard.internal.viewer.ViewerSecrets;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.internal.dashboard.DashboardProperties;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.hierarchicalroles.NullRoleHierarchy;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.config.core.GrantedAuthorityDefaults;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.web.csrf.CsrfToken;
import reactor.core.publisher.Mono;

/** For an application with Spring Security, which authenticates the users. The roles are checked here, whatever its rules permit. */
final class RoleAuthorization implements DashboardAuthorization {

    private static final Logger LOG = LoggerFactory.getLogger(RoleAuthorization.class);
    private static final AuthenticationTrustResolver TRUST = new AuthenticationTrustResolverImpl();
    private static final String FORM_COOKIE = "inlay-dashboard-form";
    private static final Pattern FORM_TOKEN = Pattern.compile("[\\w-]{43}");

    private final DashboardProperties properties;
    private final RoleHierarchy hierarchy;
    private final String prefix;

    RoleAuthorization(BeanFactory beans, DashboardProperties properties) {
        this.properties = properties;
        this.hierarchy = beans.getBeanProvider(RoleHierarchy.class).getIfUnique(NullRoleHierarchy::new);
        this.prefix = beans.getBeanProvider(GrantedAuthorityDefaults.class)
                .getIfUnique(() -> new GrantedAuthorityDefaults("ROLE_"))
                .getRolePrefix();
    }

    @Override
    public boolean usesSpringSecurity() {
        return true;
    }

    @Override
    public Access accessOf(Caller caller) {
        if (!(caller.user() instanceof Authentication user) || !TRUST.isAuthenticated(user)) {
            if (caller.isFiltered()) {
                throw new AccessDeniedException("Inlay's dashboard needs a login");
            }
            return refusal(
                    401,
                    "Who are you?",
                    "Spring Security has not authenticated this request. The application needs a filter chain with a login for "
                            + properties.path() + "/**.");
        }
        Set<String> authorities = hierarchy.getReachableGrantedAuthorities(user.getAuthorities()).stream()
                .map(GrantedAuthority::getAuthority)
                .collect(Collectors.toSet());
        boolean mayChange = has(authorities, properties.writeRole());
        if (!mayChange && !has(authorities, properties.readRole())) {
            return refusal(
                    403,
                    "Not allowed",
                    "The dashboard needs the role " + properties.readRole() + " or " + properties.writeRole()
                            + ". The properties inlay.dashboard.read-role and write-role choose other roles.");
        }
        ApplicationViewer viewer = new ApplicationViewer(user.getName(), mayChange, false);
        Map<String, String> csrfFields = csrfFields(caller.csrfToken());
        return new Authenticated(headers -> Mono.just(visit(viewer, csrfFields, caller, headers)));
    }

    private boolean has(Set<String> authorities, String role) {
        return authorities.contains(role) || authorities.contains(prefix + role);
    }

    private static Map<String, String> csrfFields(@Nullable Object token) {
        if (token instanceof CsrfToken servlet) {
            return Map.of(servlet.getParameterName(), servlet.getToken());
        }
        return token instanceof org.springframework.security.web.server.csrf.CsrfToken reactive
                ? Map.of(reactive.getParameterName(), reactive.getToken())
                : Map.of();
    }

    /** Many applications turn Spring Security's CSRF protection off. So a form must also repeat a cookie, which any instance can check. */
    private static Access.Visit visit(
            ApplicationViewer viewer, Map<String, String> csrfFields, Caller caller, MessageHeaders headers) {
        Optional<String> known = RequestCookies.valuesOf(FORM_COOKIE, headers)
                .filter(FORM_TOKEN.asMatchPredicate())
                .findFirst();
        String token = known.orElseGet(ViewerSecrets::create);
        return new Access.Visit(
                viewer,
                token,
                csrfFields,
                known.isPresent() ? null : FORM_COOKIE + "=" + token + "; Path=/; " + caller.cookieAttributes());
    }

    private static Access refusal(int status, String title, String text) {
        return new Authenticated(headers -> Mono.error(new Access.RefusedException(status, title, text)));
    }

    @Override
    public void announce(String url) {
        LOG.info("The dashboard is at {}, for the roles {} and {}", url, properties.readRole(), properties.writeRole());
        if (properties.token() != null) {
            LOG.warn("The property inlay.dashboard.token has no effect, because the application has Spring Security");
        }
    }

    /** The application has its own login, so the dashboard's only leads to the first page. */
    private record Authenticated(Function<MessageHeaders, Mono<Visit>> visitor) implements Access {

        @Override
        public Mono<Visit> visit(MessageHeaders headers, String namespace) {
            return visitor.apply(headers);
        }

        @Override
        public Mono<Login> login(MessageHeaders headers, Map<String, String> parameters) {
            return Mono.just(new Login("/overview", null));
        }
    }
}
