package dev.inlay.internal.network.identity;

import dev.inlay.internal.file.TextFiles;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest.TokenValidator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the token by which a program authenticates to sentry: from the file in {@code DAPR_SENTRY_TOKEN_FILE}, else the
 * token that Dapr's injector mounts, else that of the service account, else none. It is read again for each request,
 * because Kubernetes replaces tokens. Thread-safe; reading blocks.
 */
public final class SentryTokens {

    private static final Logger LOG = LoggerFactory.getLogger(SentryTokens.class);

    private static final String VARIABLE = "DAPR_SENTRY_TOKEN_FILE";
    private static final String MOUNTED = "var/run/secrets/dapr.io/sentrytoken/token";
    private static final String SERVICE_ACCOUNT = "var/run/secrets/kubernetes.io/serviceaccount/token";

    private final UnaryOperator<@Nullable String> environment;
    private final boolean kubernetes;
    private final Path root;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** A token and its validator. {@code toString} omits the token. */
    record Token(String text, TokenValidator validator) {

        @Override
        public String toString() {
            return "token for " + validator;
        }
    }

    /** @param kubernetes whether the program runs in Kubernetes, so that its token is one of Kubernetes */
    public SentryTokens(UnaryOperator<@Nullable String> environment, boolean kubernetes) {
        this(environment, kubernetes, Path.of("/"));
    }

    SentryTokens(UnaryOperator<@Nullable String> environment, boolean kubernetes, Path root) {
        this.environment = environment;
        this.kubernetes = kubernetes;
        this.root = root;
    }

    /**
     * @throws UncheckedIOException if the configured file cannot be read; the message names it
     */
    Token read() {
        String named = environment.apply(VARIABLE);
        if (named != null && !named.isEmpty()) {
            return new Token(
                    content(Path.of(named), "the environment variable " + VARIABLE + " names"),
                    kubernetes ? TokenValidator.KUBERNETES : TokenValidator.JWKS);
        }
        Path mounted = root.resolve(MOUNTED);
        if (Files.isReadable(mounted)) {
            return new Token(content(mounted, "the injector has mounted"), TokenValidator.KUBERNETES);
        }
        Path account = root.resolve(SERVICE_ACCOUNT);
        if (Files.isReadable(account)) {
            if (!warned.getAndSet(true)) {
                LOG.warn(
                        "⚠️ daprd is initializing using the legacy service account token with access to Kubernetes APIs,"
                                + " which is discouraged. This usually happens when using Inlay with an old injector.");
            }
            return new Token(content(account, "of the service account"), TokenValidator.KUBERNETES);
        }
        return new Token("", TokenValidator.UNKNOWN);
    }

    private static String content(Path file, String origin) {
        try {
            return TextFiles.read(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the token for sentry, which " + origin + ", cannot be read from " + file
                            + " (expected: a file that this user may read)",
                    e);
        }
    }
}
