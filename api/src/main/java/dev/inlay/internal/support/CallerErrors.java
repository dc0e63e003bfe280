package dev.inlay.internal.support;

import dev.inlay.error.ActorError;
import dev.inlay.error.BindingError;
import dev.inlay.error.ConfigurationError;
import dev.inlay.error.ConversationError;
import dev.inlay.error.CryptoError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.error.JobError;
import dev.inlay.error.LockError;
import dev.inlay.error.PubsubError;
import dev.inlay.error.SecretError;
import dev.inlay.error.StateError;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewords the errors that have Dapr's texts for the Java code of an application, as {@code could not ATTEMPT: REASON (cure: FIX)}.
 *
 * <p>Inside the runtime, exceptions keep Dapr's texts, because the APIs return them and instances recognize each other's errors by
 * them. A client for applications calls {@link #explain} as the last step of a call. The reason is taken from the text and not from the
 * cause, because the text is all that arrives from another instance.
 */
public final class CallerErrors {

    /** A chain of causes can be circular. */
    private static final int MAX_CAUSES = 8;

    /** The cause of these errors lists the components that exist, or says why this one is invalid. */
    private static final Set<ErrorCode> UNKNOWN_COMPONENT = Set.of(
            StateError.STORE_NOT_FOUND,
            StateError.STORE_NOT_CONFIGURED,
            PubsubError.NOT_FOUND,
            SecretError.STORE_NOT_FOUND,
            SecretError.STORES_NOT_CONFIGURED,
            ConfigurationError.STORE_NOT_FOUND,
            ConfigurationError.STORES_NOT_CONFIGURED,
            LockError.STORE_NOT_FOUND,
            LockError.STORE_NOT_CONFIGURED,
            ConversationError.NOT_FOUND,
            CryptoError.PROVIDER_NOT_FOUND,
            CryptoError.PROVIDERS_NOT_CONFIGURED);

    /** How Go formats a gRPC status. The name of the status stays if no description follows it. */
    private static final Pattern GO_STATUS = Pattern.compile("(?:rpc|api) error: code = \\w+ desc = (?=.)");

    /** Dapr quotes the URL of a failed request, whose query may hold a token. */
    private static final Pattern QUERY_OF_URL = Pattern.compile("(\"https?://[^\"?]*)\\?[^\"]*");

    private static final String STATE_STORE = "the state store";
    private static final String SCHEDULER = "the scheduler or its database";

    private static final List<Phrase> PHRASES = List.of(
            wrapper(StateError.GET, "", STATE_STORE),
            wrapper(StateError.BULK_GET, "", STATE_STORE),
            wrapper(StateError.SAVE, "", STATE_STORE),
            wrapper(StateError.DELETE, "", STATE_STORE),
            wrapper(StateError.TRANSACTION, "", STATE_STORE),
            wrapper(StateError.QUERY, "", STATE_STORE),
            wrapper(PubsubError.OUTBOX, "its events were not published: ", "the broker"),
            phrase(
                    "possible etag mismatch. error from state store: ",
                    "ETag mismatch: ",
                    "read the value again, and retry with its current ETag"),
            phrase(StateError.ILLEGAL_KEY, "a key must not contain '||'", "use another separator"),
            phrase(
                    StateError.STORE_NOT_TRANSACTIONAL,
                    "the store does not support transactions",
                    "write the keys one by one, or use another type of store"),
            phrase(StateError.STORE_NOT_QUERYABLE, "the store does not support queries", "read values by their keys"),
            wrapper(PubsubError.PUBLISH, "", "the broker"),
            wrapper(PubsubError.METADATA, "its metadata is invalid: ", null),
            phrase(PubsubError.TOPIC_EMPTY, "the name of the topic is empty", null),
            phrase(
                    PubsubError.FORBIDDEN,
                    "this application may not use the topic",
                    "check publishingScopes, allowedTopics and protectedTopics of the component"),
            wrapper(SecretError.GET, "", "the secret store"),
            wrapper(SecretError.GET_ALL, "", "the secret store"),
            phrase(
                    SecretError.DENIED,
                    "access denied by policy",
                    "allow the secret in spec.secrets.scopes of the Configuration"),
            wrapper(ConfigurationError.GET, "", "the configuration store"),
            wrapper(ConfigurationError.SUBSCRIBE, "", "the configuration store"),
            wrapper(LockError.TRY_LOCK, "", "the lock store"),
            phrase(LockError.RESOURCE_EMPTY, "the name of the lock is empty", null),
            phrase(ConversationError.MISSING_INPUTS, "the request has no message", null),
            phrase(ConversationError.INVALID_PARAMETERS.row().template() + ": ", "", null),
            wrapper(ConversationError.INVOKE, "", "the service of the model"),
            wrapper(CryptoError.KEY, "", "the provider of the keys"),
            phrase("failed to wrap the file key: ", "", null),
            phrase("failed to validate the document's signature: ", "", null),
            phrase(
                    "failed to validate the document's signature",
                    "the data was changed or was encrypted with another key, and so has an invalid signature",
                    null),
            phrase(
                    "error processing segment %s: failed to decrypt segment",
                    "the data was changed or truncated after it was encrypted", null),
            wrapper(BindingError.INVOKE, "", "the service behind the binding"),
            phrase("couldn't find output binding %s: ", "", null),
            phrase("couldn't find output binding %s", "the application has no bindings", "add one as a component"),
            wrapper(JobError.SCHEDULE, "", SCHEDULER),
            wrapper(JobError.GET, "", SCHEDULER),
            wrapper(JobError.LIST, "", SCHEDULER),
            wrapper(JobError.DELETE, "", SCHEDULER),
            phrase(JobError.NAME_EMPTY, "the name of the job is empty", null),
            phrase(JobError.SCHEDULE_EMPTY, "it has neither a schedule nor a due time", "set one in JobOptions"),
            phrase("scheduler clients are disabled", "the runtime has no scheduler", null),
            wrapper(InvokeError.FAILED, "", "the other application"),
            phrase("failed to invoke target %s retries. Error: ", "", null),
            phrase("error invoking app channel: ", "", null),
            phrase("cannot invoke local endpoint: ", "", null),
            phrase("stream too large: ", "", "raise inlay.max-body-size, or send less data in one call"),
            noWebServer("app channel is not initialized"),
            noWebServer("app channel not initialized"),
            wrapper(ActorError.INVOKE, "", "the instance of the actor"),
            wrapper(ActorError.STATE_GET, "its state could not be read: ", STATE_STORE),
            wrapper(ActorError.STATE_SAVE, "its state could not be saved: ", STATE_STORE),
            wrapper(ActorError.REMINDER_CREATE, "its reminder could not be created: ", SCHEDULER),
            wrapper(ActorError.REMINDER_DELETE, "its reminder could not be deleted: ", SCHEDULER),
            wrapper(ActorError.TIMER_CREATE, "its timer could not be created: ", null),
            phrase(
                    ActorError.NO_ADDRESS,
                    "no running instance hosts its type",
                    "check that the type is the name in @Actor of the actor's class, and that an application with that class is"
                            + " running"),
            phrase(
                    "actor method not found: %s",
                    "the actor has no such method", "check that the actor's class has a public method of this name"),
            phrase(
                    ActorError.NO_STATE_STORE,
                    "no state store is configured for actors",
                    "set actorStateStore to \"true\" in the metadata of one state store"),
            phrase(
                    ActorError.STACK_DEPTH,
                    "its reentrant calls are nested too deeply",
                    "look for an endless recursion between actors"),
            phrase(ActorError.RUNTIME_CLOSED, "its instance is stopping", "retry the call"),
            phrase("remote actor moved", "it is moving to another instance", "retry the call"));

    private CallerErrors() {}

    /** For {@code withConnection} of a client that has no outbox. */
    public static UnsupportedOperationException cannotJoinConnection() {
        return new UnsupportedOperationException(
                "this client cannot take part in the transaction of a connection"
                        + " (cure: call withConnection on the client that Spring injects, in an application with a DataSource and inlay.outbox.enabled=true)");
    }

    /**
     * One of Dapr's phrases at the beginning of a text.
     *
     * @param plain replaces the phrase
     * @param service what to check if the failure shows that it is unreachable
     */
    private record Phrase(
            Pattern pattern,
            String plain,
            @Nullable String cure,
            @Nullable String service) {}

    /** What remains of a text. The cure and the service are those of the innermost phrase that has one. */
    private record Reason(
            String text, @Nullable String cure, @Nullable String service) {}

    /** The phrase before the last argument of an error, which is the reason. */
    private static Phrase wrapper(ErrorCode code, String plain, @Nullable String service) {
        String template = code.row().template();
        return new Phrase(pattern(template.substring(0, template.lastIndexOf("%s"))), plain, null, service);
    }

    private static Phrase phrase(ErrorCode code, String plain, @Nullable String cure) {
        return phrase(code.row().template(), plain, cure);
    }

    private static Phrase phrase(String template, String plain, @Nullable String cure) {
        return new Phrase(pattern(template), plain, cure, null);
    }

    private static Phrase noWebServer(String template) {
        return phrase(
                template,
                "the application accepts no calls",
                "add a web starter to it, or start its sidecar with --app-port");
    }

    /** An argument at the end of the template takes the rest of the text. */
    private static Pattern pattern(String template) {
        String literals =
                Stream.of(template.split("%s", -1)).map(Pattern::quote).collect(Collectors.joining(".*?"));
        return Pattern.compile(template.endsWith("%s") ? literals + "\\z" : literals, Pattern.DOTALL);
    }

    /**
     * The exception for the caller. A failure that does not have one of Dapr's texts is a plain sentence already, or is the
     * application's own, and is returned as it is.
     *
     * @param attempt follows "could not", as {@code read the secret 'db'}; it must contain no payload
     */
    public static Throwable explain(Throwable failure, String attempt) {
        return failure instanceof InlayException known ? explain(known, attempt) : failure;
    }

    /** As {@link #explain(Throwable, String)}, for a caller that throws the result. */
    public static InlayException explain(InlayException failure, String attempt) {
        return explain(failure, attempt, "");
    }

    /** @param subject what the text may name in parentheses at its end, and the attempt names, too */
    public static InlayException explain(InlayException failure, String attempt, String subject) {
        String text = ErrorMessages.of(failure);
        Throwable cause = failure.getCause();
        boolean isUnknown = UNKNOWN_COMPONENT.contains(failure.code());
        Reason reason = isUnknown && cause != null ? new Reason(ErrorMessages.of(cause), null, null) : parse(text);
        if (reason.text().equals(text) || !text.equals(failure.wireMessage())) {
            return failure;
        }
        String plain = QUERY_OF_URL
                .matcher(withoutEnding(reason.text(), " (" + subject + ")"))
                .replaceAll("$1");
        return Rewording.copy(failure, "could not " + attempt + ": " + plain + cure(failure, reason), text);
    }

    /** The exception for a caller whose call has had a response, but whose client could not read the body. */
    public static Throwable explainResponse(Throwable failure, String appId) {
        return explain(failure, "read the response of " + callee(appId));
    }

    /** Names the target of a call, but no app id that is a URL, which may hold a token. */
    public static String callee(String appId) {
        return appId.contains("://") ? "the URL" : "the application '" + appId + "'";
    }

    /** A text without Dapr's phrases, for a caller that words the rest of the sentence itself. */
    public static String reason(String text) {
        return parse(text).text();
    }

    private static Reason parse(String text) {
        return parse(new Reason("", null, null), GO_STATUS.matcher(text).replaceAll(""), PHRASES.size());
    }

    /** @param remaining limits the recursion, because the text may come from another process */
    private static Reason parse(Reason before, String rest, int remaining) {
        for (Phrase phrase : PHRASES) {
            Matcher match = phrase.pattern().matcher(rest);
            if (remaining > 0 && match.lookingAt()) {
                Reason more = new Reason(
                        before.text() + phrase.plain(),
                        phrase.cure() == null ? before.cure() : phrase.cure(),
                        phrase.service() == null ? before.service() : phrase.service());
                return parse(more, rest.substring(match.end()), remaining - 1);
            }
        }
        return new Reason(before.text() + rest, before.cure(), before.service());
    }

    private static String withoutEnding(String text, String ending) {
        return text.endsWith(ending) ? text.substring(0, text.length() - ending.length()) : text;
    }

    private static String cure(InlayException failure, Reason reason) {
        if (reason.text().contains("(cure: ") || reason.text().contains("(expected: ")) {
            return "";
        } else if (reason.cure() != null) {
            return " (cure: " + reason.cure() + ")";
        }
        return reason.service() != null && isUnreachable(failure)
                ? " (cure: check that " + reason.service() + " is running and reachable)"
                : "";
    }

    /** Not every failure that is worth a retry: an {@code IOException} may also mean a missing file or malformed data. */
    private static boolean isUnreachable(InlayException failure) {
        return failure.grpcStatus() == ErrorCode.GrpcStatus.UNAVAILABLE
                || Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .anyMatch(cause -> cause instanceof SocketException
                                || cause instanceof UnknownHostException
                                || (cause instanceof InlayException known && known.isRetryable()));
    }

    /**
     * For a call that a rollback would not take back.
     *
     * @param what as {@code an event}
     * @param wayOut the method with which a caller leaves its transaction
     */
    public static IllegalStateException cannotJoinTransaction(String what, String cause, String cure, String wayOut) {
        return new IllegalStateException(what + " cannot be part of the caller's transaction, because " + cause
                + " (cure: " + cure + "; to let it happen whether or not the transaction commits, use " + wayOut + ")");
    }
}
