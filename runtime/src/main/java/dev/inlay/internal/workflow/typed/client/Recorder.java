package dev.inlay.internal.workflow.typed.client;

import com.google.protobuf.StringValue;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.typed.bytecode.CallStack;
import dev.inlay.internal.workflow.typed.bytecode.ResultUse;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.declaration.Signature;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.workflow.Query;
import dev.inlay.workflow.Update;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Finds out which method of a workflow a function calls, and with what. Thread-safe. */
public final class Recorder {

    /**
     * @param input the arguments, as JSON
     * @param stamp of the hosted method that has these parameters; empty if there is none
     * @param stack of a query or an update
     */
    public record Call(
            WorkflowClass type,
            WorkflowClass.Handler handler,
            String input,
            String stamp,
            @Nullable CallStack stack) {}

    private record Invocation(
            WorkflowClass.Handler handler,
            @Nullable Object @Nullable [] arguments,
            @Nullable CallStack stack) {}

    /** What the proxy does for the function that runs on this thread. */
    private interface Answer {

        @Nullable Object to(WorkflowClass.Handler handler, @Nullable Object @Nullable [] arguments);
    }

    private static final class InvalidCall extends IllegalArgumentException {

        private static final long serialVersionUID = 1;

        InvalidCall(String message) {
            super(message);
        }
    }

    private static final ScopedValue<Answer> ANSWER = ScopedValue.newInstance();

    private final Catalog catalog;
    private final int maxBytes;
    private final Map<Class<?>, Object> proxies = new ConcurrentHashMap<>();

    /** @param maxBytes of the arguments */
    public Recorder(Catalog catalog, int maxBytes) {
        this.catalog = catalog;
        this.maxBytes = maxBytes;
    }

    /** Creates the proxy, which loads classes, before an event loop would. */
    public <W> W proxy(Class<W> type) {
        WorkflowClass described = catalog.describe(type);
        return type.cast(proxies.computeIfAbsent(
                type,
                absent -> catalog.proxies().create(type, (proxy, method, arguments) -> {
                    Answer answer = ANSWER.orElseThrow(() -> new IllegalStateException(
                            "the proxy of a workflow was called outside of the function that has got it"));
                    WorkflowClass.Handler handler = described.handler(method);
                    if (handler == null) {
                        throw new InvalidCall("the method " + method.getName() + " of " + type.getSimpleName()
                                + " lacks an annotation (expected: @Run, @Signal, @Update or @Query)");
                    }
                    return answer.to(handler, arguments);
                })));
    }

    /**
     * @param kind the annotation that the method must have
     * @throws IllegalArgumentException unless the function calls exactly one such method
     * @throws CodecException if the arguments cannot be written, or the workflow could not read them
     */
    <W> Call record(Class<W> type, Class<? extends Annotation> kind, Consumer<W> function) {
        return record(type, kind, function, catalog.codec());
    }

    public <W> Call record(Class<W> type, Class<? extends Annotation> kind, Consumer<W> function, JsonCodec writer) {
        WorkflowClass described = catalog.describe(type);
        if (!catalog.codec().isOwn(described.appId())) {
            throw new IllegalArgumentException("the workflow '" + described.name() + "' is in the application '"
                    + described.appId() + "' (expected: one of this application; a workflow can start it as a child)");
        }
        boolean hasResult = kind == Query.class || kind == Update.class;
        List<Invocation> invocations = new ArrayList<>(1);
        try {
            run(type, function, (called, arguments) -> {
                invocations.add(new Invocation(
                        called,
                        arguments,
                        hasResult ? CallStack.ofProxy(called.signature().method()) : null));
                return called.signature().placeholder();
            });
        } catch (RuntimeException e) {
            // After its call, the function may have failed only because of the placeholder.
            if (!hasResult || invocations.isEmpty() || e instanceof InvalidCall) {
                throw e;
            }
        }
        WorkflowClass.Handler handler =
                invocations.size() == 1 ? invocations.get(0).handler() : null;
        if (handler == null || handler.kind() != kind) {
            throw new IllegalArgumentException("the function calls "
                    + invocations.stream()
                            .map(each -> each.handler().signature().method().getName())
                            .toList() + " of " + type.getSimpleName()
                    + " (expected: one method with @" + kind.getSimpleName() + ")");
        }
        String input = handler.signature().writeArguments(invocations.get(0).arguments(), writer);
        checkSize(StringValue.of(input), maxBytes);
        // Otherwise they would stall the workflow, where no caller sees it.
        handler.signature().readArguments(input, catalog.codec());
        return new Call(
                described,
                handler,
                input,
                catalog.readerOf(described, handler).stamp(),
                invocations.get(0).stack());
    }

    static void checkSize(StringValue input, int maxBytes) {
        int size = input.getSerializedSize();
        if (size > maxBytes) {
            throw Refusal.INVALID.exception(
                    "the arguments have " + size + " bytes (expected: at most " + maxBytes
                            + ", half of inlay.max-body-size): ",
                    null);
        }
    }

    /**
     * The result of the function of a query or an update. Unless the function is known to return the result of its call as it is, it runs again
     * on that result. May read class files.
     *
     * @param reply returns JSON, or throws the failure of the method
     */
    @SuppressWarnings("unchecked") // The function returns the result of the method.
    <W, R> @Nullable R evaluate(Class<W> type, Function<W, @Nullable R> function, Call call, Supplier<String> reply) {
        Signature signature = call.handler().signature();
        if (Objects.requireNonNull(call.stack()).resultUse() == ResultUse.RETURNED) {
            return (R) signature.readResult(reply.get(), catalog.codec());
        }
        List<@Nullable R> returned = new ArrayList<>(1);
        AtomicBoolean isAnswered = new AtomicBoolean();
        run(type, proxy -> returned.add(function.apply(proxy)), (called, arguments) -> {
            if (isAnswered.getAndSet(true) || !called.equals(call.handler())) {
                throw new InvalidCall("the function calls " + called.name() + " after "
                        + call.handler().name() + ", which has been executed (expected: one call)");
            }
            if (!signature.writeArguments(arguments, catalog.codec()).equals(call.input())) {
                LoggerFactory.getLogger(Recorder.class)
                        .warn(
                                "The function that calls {} has run a second time for its result, with other arguments, which are not sent (cure: compute them outside the function)",
                                called.name());
            }
            return signature.readResult(reply.get(), catalog.codec());
        });
        return returned.get(0);
    }

    private <W> void run(Class<W> type, Consumer<W> function, Answer answer) {
        W proxy = proxy(type);
        ScopedValue.where(ANSWER, answer).run(() -> function.accept(proxy));
    }
}
