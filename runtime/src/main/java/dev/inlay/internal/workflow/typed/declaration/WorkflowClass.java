package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.call.ReturnStyle;
import dev.inlay.internal.kotlin.KotlinMethods;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A class or interface with {@link Workflow}. Immutable. */
public final class WorkflowClass {

    /** Of the events and activities that Inlay itself uses. */
    public static final String RESERVED_PREFIX = Events.RESERVED_PREFIX;

    private static final List<Class<? extends Annotation>> KINDS =
            List.of(Run.class, Signal.class, Update.class, Query.class);

    /** @param kind its annotation */
    public record Handler(
            Class<? extends Annotation> kind, StoredName storedName, Signature signature, boolean isConcurrent) {

        public String name() {
            return storedName.declared();
        }
    }

    private final Class<?> type;
    private final Workflow annotation;
    private final StoredName storedName;
    private final Handler run;
    private final @Nullable Duration timeout;
    private final Map<String, Handler> byKey = new HashMap<>();

    /** Dapr's SDKs ignore the case of an event's name. */
    private final NameTable<Handler> byEvent = new NameTable<>(new TreeMap<>(String.CASE_INSENSITIVE_ORDER));

    /** @throws InvalidWorkflowException if it cannot be used */
    WorkflowClass(Class<?> type, AnnotationReader reader) {
        Workflow found = type.getAnnotation(Workflow.class);
        if (found == null) {
            throw new InvalidWorkflowException(type, "it lacks the annotation @Workflow");
        } else if (found.version() < 1) {
            throw new InvalidWorkflowException(type, "its version is " + found.version() + " (expected: at least 1)");
        } else if (!found.appId().isEmpty() && !type.isInterface()) {
            throw new InvalidWorkflowException(type, "it has an appId (expected: only on an interface)");
        }
        Catalog.checkAllowsProxy(type);
        this.type = type;
        this.annotation = found;
        this.storedName = StoredName.of(nameOf(type, found), List.of(found.formerNames()));
        try {
            this.timeout = ActivityMethod.optionalDuration("timeout", reader.resolve(found.timeout()));
        } catch (IllegalArgumentException e) {
            throw new InvalidWorkflowException(type, "in @Workflow, " + e.getMessage());
        }
        List<Method> methods = new ArrayList<>();
        collectHandlers(type, methods);
        List<Method> events = methods.stream()
                .filter(method -> method.isAnnotationPresent(Signal.class) || method.isAnnotationPresent(Update.class))
                .toList();
        for (Method method : methods) {
            for (Class<? extends Annotation> kind : KINDS) {
                if (method.isAnnotationPresent(kind) && !byKey.containsKey(Signature.keyOf(method))) {
                    add(new Handler(kind, nameOf(method, events), Signature.of(type, method), isConcurrent(method)));
                }
            }
        }
        List<Handler> runs =
                byKey.values().stream().filter(each -> each.kind() == Run.class).toList();
        if (runs.size() != 1) {
            throw new InvalidWorkflowException(type, "it has " + runs.size() + " methods with @Run (expected: one)");
        }
        this.run = runs.get(0);
    }

    /** Those of a class come before the ones that they override. */
    private static void collectHandlers(Class<?> owner, List<Method> found) {
        Stream.of(owner.getDeclaredMethods())
                .filter(method -> !method.isSynthetic() && KINDS.stream().anyMatch(method::isAnnotationPresent))
                .forEach(found::add);
        Stream.concat(Stream.ofNullable(owner.getSuperclass()), Stream.of(owner.getInterfaces()))
                .forEach(parent -> collectHandlers(parent, found));
    }

    private static boolean isConcurrent(Method method) {
        Signal signal = method.getAnnotation(Signal.class);
        Update update = method.getAnnotation(Update.class);
        return (signal != null && signal.concurrent()) || (update != null && update.concurrent());
    }

    private static StoredName nameOf(Method method, List<Method> events) {
        Signal signal = method.getAnnotation(Signal.class);
        Update update = method.getAnnotation(Update.class);
        String given = signal != null ? signal.value() : update != null ? update.value() : "";
        List<String> former = signal != null
                ? List.of(signal.formerNames())
                : update != null ? List.of(update.formerNames()) : List.of();
        String declared = given.isEmpty() ? KotlinMethods.nameAmong(method, events, String::equalsIgnoreCase) : given;
        return new StoredName(declared, former, KotlinMethods.isKotlin(method));
    }

    /** One of its names that is reserved, or that another method has; null if there is none. */
    private @Nullable String addEvent(Handler handler) {
        for (String name : handler.storedName().all()) {
            if (name.startsWith(RESERVED_PREFIX)) {
                return name;
            }
        }
        return byEvent.add(handler.storedName(), handler);
    }

    private void add(Handler handler) {
        Signature signature = handler.signature();
        boolean isEvent = handler.kind() == Signal.class || handler.kind() == Update.class;
        String unusableName = isEvent ? addEvent(handler) : null;
        String problem = null;
        if (signature.style() != ReturnStyle.VALUE) {
            problem =
                    "is reactive or suspending (expected: plain, sequential code; WorkflowContext.async runs steps in parallel)";
        } else if (handler.kind() == Signal.class && signature.hasResult()) {
            problem = "has a result (expected: void, or @Update)";
        } else if (handler.kind() != Signal.class && handler.kind() != Run.class && !signature.hasResult()) {
            problem = "has no result (expected: one, or @Signal)";
        } else if (unusableName != null) {
            problem = "has the name '" + unusableName
                    + "' (expected: one that no other signal or update has, without the prefix " + RESERVED_PREFIX
                    + ")";
        }
        if (problem != null) {
            throw new InvalidWorkflowException(
                    type,
                    "its method " + signature.method().getName() + " with @"
                            + handler.kind().getSimpleName() + " " + problem);
        }
        byKey.put(Signature.keyOf(signature.method()), handler);
    }

    public Class<?> type() {
        return type;
    }

    public String name() {
        return storedName.declared();
    }

    public StoredName storedName() {
        return storedName;
    }

    public static String nameOf(Class<?> type, Workflow annotation) {
        return annotation.value().isEmpty() ? type.getSimpleName() : annotation.value();
    }

    public int version() {
        return annotation.version();
    }

    public String appId() {
        return annotation.appId();
    }

    public @Nullable Duration timeout() {
        return timeout;
    }

    public String queue() {
        return annotation.queue();
    }

    public Signature run() {
        return run.signature();
    }

    public Handler runHandler() {
        return run;
    }

    Stream<Handler> handlers() {
        return byKey.values().stream();
    }

    Stream<Signature> signatures() {
        return byKey.values().stream().map(Handler::signature);
    }

    /** Null for a method without one of the annotations. */
    public @Nullable Handler handler(Method method) {
        return byKey.get(Signature.keyOf(method));
    }

    /** The signal or update; null if there is none. */
    public @Nullable Handler handlerOfEvent(String name) {
        return byEvent.get(name);
    }

    /** @throws InvalidWorkflowException unless there is exactly one */
    Constructor<?> constructor() {
        List<Constructor<?>> all = Stream.of(type.getDeclaredConstructors())
                .filter(each -> !each.isSynthetic())
                .toList();
        if (all.size() != 1 || Modifier.isAbstract(type.getModifiers())) {
            throw new InvalidWorkflowException(
                    type, "it cannot be created (expected: a class that is not abstract, with one constructor)");
        }
        all.get(0).setAccessible(true);
        return all.get(0);
    }
}
