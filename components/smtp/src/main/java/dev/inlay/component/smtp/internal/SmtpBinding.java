package dev.inlay.component.smtp.internal;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.support.ContentType;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.text.QuotedText;
import dev.inlay.internal.time.BlockingThreads;
import dev.inlay.time.TimeSource;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Sends each request as a mail, on a connection of its own. */
final class SmtpBinding implements OutputBinding {

    private static final int THREADS = 4;

    private final SmtpServer server;
    private final ComponentMetadata defaults;
    private final TimeSource time;
    private final Limiter calls;
    private volatile @Nullable Sender sender;

    private record Sender(Scheduler threads, Session session) {}

    private SmtpBinding(ComponentContext context) {
        this.server = new SmtpServer(context);
        this.defaults = context.metadata();
        this.time = context.time();
        this.calls = new Limiter("the mails of binding " + context.name(), THREADS, QueueLimit.STANDARD);
    }

    static Component of(ComponentContext context) {
        try {
            new MailHeaders(context.metadata(), Map.of());
        } catch (BindingException e) {
            throw new InvalidComponentException(ErrorMessages.of(e));
        }
        return new SmtpBinding(context);
    }

    /** Does not connect, as in Dapr: an application starts while its mail server is away. */
    @Override
    public Mono<Void> init() {
        return ComponentCode.blocking(SmtpBinding.class, server::session)
                .doOnNext(session -> sender = new Sender(BlockingThreads.create(THREADS, "inlay-smtp"), session))
                .then();
    }

    @Override
    public List<String> operations() {
        return List.of("create");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return DataOrigin.ask(origin -> {
            Sender ready = Objects.requireNonNull(sender, "the binding is not initialised");
            return calls.run(
                            request.data().length,
                            ComponentCode.withClassLoaderOf(
                                            SmtpBinding.class, () -> send(ready.session(), request, origin))
                                    .subscribeOn(ready.threads()))
                    .onErrorMap(MessagingException.class, this::explain)
                    .then(Mono.empty());
        });
    }

    private Mail send(Session session, BindingRequest request, DataOrigin origin) throws MessagingException {
        MailHeaders headers = new MailHeaders(defaults, request.metadata());
        String html =
                ContentType.TEXT.asUtf8(origin.mayBeQuoted() ? QuotedText.unquote(request.data()) : request.data());
        if (html == null) {
            throw invalidRequest("the data are not text in UTF-8 (expected: the HTML body of the mail)");
        }
        Mail mail = new Mail(session, headers, html, time.now());
        server.send(session, mail);
        return mail;
    }

    private Exception explain(MessagingException failure) {
        Throwable root = ErrorMessages.rootCause(failure);
        String message = "sending email through " + address() + " failed: "
                + ErrorMessages.of(failure).strip()
                + (root.equals(failure) ? "" : ": " + ErrorMessages.of(root).strip());
        boolean hasUnknownRecipient = failure instanceof SendFailedException refusal
                && refusal.getInvalidAddresses() != null
                && refusal.getInvalidAddresses().length > 0;
        return hasUnknownRecipient ? invalidRequest(message) : new IOException(message, failure);
    }

    @Override
    public String address() {
        return server.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.<Void>fromRunnable(() -> {
                    calls.close();
                    Sender ready = sender;
                    if (ready != null) {
                        ready.threads().dispose();
                    }
                })
                .subscribeOn(Schedulers.boundedElastic());
    }
}
