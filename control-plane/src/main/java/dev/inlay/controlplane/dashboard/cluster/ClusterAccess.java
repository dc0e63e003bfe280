package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.controlplane.dashboard.cluster.ViewerSessions.Session;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.TokenAccess;
import dev.inlay.dashboard.internal.viewer.ViewerSecrets;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Lets in whoever has a token that the cluster accepts: one of a service account, or of the OpenID Connect provider that the
 * API server trusts. Programs send it with each request as {@code Authorization: Bearer}; browsers send it once and get a
 * cookie. The token stays in the memory of this process. Thread-safe.
 *
 * <p>Every user can make a link or a session, and would read what a victim enters under that name (login CSRF). So wherever
 * someone else may have sent a browser here, its user has to confirm the name.
 */
final class ClusterAccess implements Access {

    private static final Logger LOG = LoggerFactory.getLogger(Role.DASHBOARD.scope());

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;
    private static final String BEARER = "Bearer ";
    private static final SecretCookie COOKIE = new SecretCookie("inlay-dashboard", "");

    private final AppPods pods;
    private final Function<String, ClusterReader> readers;
    private final @Nullable OpenIdProvider provider;

    private final LoginLinks links;

    private final ViewerSessions sessions;

    /**
     * @param readers reads the cluster with a token; fails with {@link KubernetesClientException} if it is not valid
     * @param provider null if people sign in with a token only
     */
    ClusterAccess(
            AppPods pods, Function<String, ClusterReader> readers, @Nullable OpenIdProvider provider, TimeSource time) {
        this.pods = pods;
        this.readers = readers;
        this.provider = provider;
        this.links = new LoginLinks(time);
        this.sessions = new ViewerSessions(time);
    }

    @Override
    public Mono<Visit> visit(MessageHeaders headers, String namespace) {
        return Mono.fromCallable(() -> {
                    String secret = secret(headers);
                    Session session = secret.isEmpty() ? null : sessions.find(secret);
                    if (session == null && hasToken(headers)) {
                        session = signIn(secret, secret);
                    }
                    if (session == null) {
                        throw refused("Sign in", "You see what your rights in the cluster allow.");
                    }
                    Initiator initiator = Initiator.of(headers);
                    if (!hasToken(headers)
                            && !SecretCookie.isProtected(headers)
                            && (initiator == Initiator.OTHER_PAGE || initiator == Initiator.UNKNOWN)) {
                        throw unconfirmed(session.reader().user().name(), null);
                    }
                    return visit(session, secret, namespace);
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    /** An Ingress may ask for a password, which is in the same field. */
    private static boolean hasToken(MessageHeaders headers) {
        return headers.first("Authorization", "").startsWith(BEARER);
    }

    private static String secret(MessageHeaders headers) {
        String authorization = headers.first("Authorization", "");
        if (authorization.startsWith(BEARER)) {
            return authorization.substring(BEARER.length()).strip();
        }
        return COOKIE.in(headers);
    }

    private Visit visit(Session session, String secret, String namespace) {
        KubernetesUser user = session.reader().user();
        try {
            boolean seesAll = user.may("list", "pods", "");
            List<String> namespaces = pods.running().stream()
                    .map(pod -> pod.instance().namespace())
                    .distinct()
                    .sorted()
                    .filter(one -> seesAll || user.may("list", "pods", one))
                    .toList();
            if (!namespace.isEmpty() && !seesAll && !user.may("list", "pods", namespace)) {
                throw new RefusedException(
                        FORBIDDEN,
                        "You may not see " + namespace,
                        user.name() + " has no right to list the pods of this namespace.");
            }
            return new Visit(
                    new ClusterViewer(session.reader(), pods, namespaces, namespace, seesAll), session.formToken());
        } catch (KubernetesClientException e) {
            if (e.getCode() == UNAUTHORIZED) {
                sessions.remove(secret);
                throw refused("Sign in again", "Your token has expired.");
            }
            throw unavailable(e);
        }
    }

    private RefusedException refused(String title, String text) {
        return new RefusedException(
                UNAUTHORIZED, title, text, new LoginForm(provider == null ? null : provider.name()));
    }

    private static RefusedException unavailable(KubernetesClientException error) {
        return new RefusedException(UNAVAILABLE, "The cluster does not answer", String.valueOf(error.getMessage()));
    }

    @Override
    public Mono<Login> login(MessageHeaders headers, Map<String, String> parameters) {
        Initiator initiator = Initiator.of(headers);
        if (provider != null && (parameters.containsKey("code") || parameters.containsKey("provider"))) {
            // Without TLS, a page on another port can set the cookie of a login that its author has begun.
            boolean isOwnLogin = initiator == Initiator.PROGRAM || SecretCookie.isProtected(headers);
            return provider.login(
                    headers, parameters, token -> isOwnLogin ? signInWithCookie(headers, token) : confirm(token));
        }
        if (hasToken(headers)) {
            return visit(headers, "")
                    .map(valid ->
                            new Login("/login?t=" + links.add(valid.viewer().name(), secret(headers)), null));
        }
        if (parameters.containsKey("t")) {
            return Mono.defer(() -> useLink(headers, initiator, parameters.getOrDefault("t", "")));
        }
        String token = parameters.getOrDefault("token", "").strip();
        if (token.isEmpty()) {
            return Mono.error(refused("Sign in", "You see what your rights in the cluster allow."));
        }
        return initiator == Initiator.OWN_PAGE || initiator == Initiator.PROGRAM
                ? signInWithCookie(headers, token)
                : Mono.error(new RefusedException(FORBIDDEN, "Not signed in", "The form is from another site."));
    }

    private Mono<Login> useLink(MessageHeaders headers, Initiator initiator, String secret) {
        LoginLinks.Link link = links.find(secret);
        if (link != null && !isWanted(headers, initiator, link.user())) {
            return Mono.error(unconfirmed(link.user(), secret));
        }
        return link != null && links.use(secret)
                ? signInWithCookie(headers, link.token())
                : Mono.error(refused("This link is not valid", "It can be used once, and for two minutes."));
    }

    /**
     * A link from a mail client looks like one from a terminal. But that of the command line leads to a forwarded port, and seldom
     * changes the user.
     */
    private boolean isWanted(MessageHeaders headers, Initiator initiator, String user) {
        if (initiator != Initiator.USER) {
            return initiator == Initiator.OWN_PAGE || initiator == Initiator.PROGRAM;
        }
        Session current = sessions.find(COOKIE.in(headers));
        return TokenAccess.isForThisMachine(headers)
                && (current == null || current.reader().user().name().equals(user));
    }

    /** Fails with the question whether to sign in as the owner of a token. */
    private Mono<Login> confirm(String token) {
        return Mono.<Login>fromCallable(() -> {
                    ClusterReader reader = reader(token);
                    reader.close();
                    String user = reader.user().name();
                    throw unconfirmed(user, links.add(user, token));
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    private static RefusedException unconfirmed(String user, @Nullable String link) {
        return new RefusedException(
                FORBIDDEN,
                "Are you " + user + "?",
                "If not, close this page: someone else may have sent you here, and could see what you do under this name.",
                new LoginForm(null, user, link));
    }

    private Mono<Login> signInWithCookie(MessageHeaders headers, String token) {
        return Mono.fromCallable(() -> {
                    String secret = ViewerSecrets.create();
                    signIn(token, secret);
                    return new Login("/overview", COOKIE.with(secret, headers));
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    private Session signIn(String token, String secret) {
        Session session = new Session(reader(token), ViewerSecrets.create());
        LOG.info("{} has signed in", session.reader().user().name());
        return sessions.add(secret, session);
    }

    private ClusterReader reader(String token) {
        if (token.isEmpty()) {
            throw refused("Sign in", "There is no token.");
        }
        try {
            return readers.apply(token);
        } catch (KubernetesClientException e) {
            if (e.getCode() == UNAUTHORIZED) {
                throw refused("This token is not valid", "The cluster does not accept it, or it has expired.");
            }
            throw unavailable(e);
        }
    }
}
