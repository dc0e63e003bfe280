package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.client.Recorder;
import dev.inlay.internal.workflow.typed.executor.Flow;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.WorkflowContext;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The workflow classes of an application, and what it knows about the types that they use. Thread-safe. */
public final class Catalog {

    private final Proxies proxies;
    private final Values codec;
    private final Executor threads;
    private final AnnotationReader annotations;
    private final WorkflowContracts contracts;
    private final Recorder recorder = new Recorder(this, Integer.MAX_VALUE);
    private final Set<Object> waitingCode = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, WorkflowClass> described = new ConcurrentHashMap<>();
    private final Map<Class<?>, Object> activityProxies = new ConcurrentHashMap<>();

    private final Map<Class<?>, Map<String, ActivityMethod>> activityMethods = new ConcurrentHashMap<>();

    private final Map<WorkflowClass, Constructor<?>> constructors = new ConcurrentHashMap<>();

    /** Not changed after {@link #host}. */
    private volatile HostedWorkflows hosted = HostedWorkflows.NONE;

    private volatile Set<Class<?>> localActivities = Set.of();

    private volatile Map<String, QueueSettings> queues = Map.of();

    public Catalog(
            Proxies proxies,
            Values codec,
            Executor threads,
            AnnotationReader annotations,
            WorkflowContracts contracts) {
        this.contracts = contracts;
        this.annotations = annotations;
        this.proxies = proxies;
        this.codec = codec;
        this.threads = threads;
    }

    static void checkAllowsProxy(Class<?> type) {
        if (Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
            throw new InvalidWorkflowException(
                    type,
                    "it is final or sealed (expected: a type that a proxy can extend; in Kotlin, the compiler plugin kotlin-spring)");
        }
    }

    /** @throws InvalidWorkflowException if a class cannot be used */
    public void host(List<Class<?>> workflows, Set<Class<?>> activitiesWithBeans, Map<String, QueueSettings> limits) {
        queues = Map.copyOf(limits);
        localActivities = Set.copyOf(activitiesWithBeans);
        for (Class<?> each : workflows) {
            WorkflowClass type = describe(each);
            Constructor<?> constructor = type.constructor();
            if (!type.queue().isEmpty() && !queues.containsKey(type.queue())) {
                throw new InvalidWorkflowException(
                        each,
                        "its queue '" + type.queue()
                                + "' has no limits (expected: concurrency, per-key or rate in inlay.workflows.queues."
                                + type.queue() + ")");
            }
            Stream.of(constructor.getParameterTypes()).forEach(parameter -> checkParameter(each, parameter));
            constructors.put(type, constructor);
        }
        List<WorkflowClass> types = workflows.stream().map(this::describe).toList();
        HostedWorkflows all = new HostedWorkflows(types);
        workflows.forEach(each -> checkSignatures(each, describe(each).signatures(), true));
        Stream.concat(localActivities.stream(), activityProxies.keySet().stream())
                .distinct()
                .forEach(each -> checkSignatures(
                        each,
                        activitiesOf(each).values().stream().map(ActivityMethod::signature),
                        localActivities.contains(each)));
        contracts.declare(
                types,
                localActivities.stream()
                        .flatMap(each -> activitiesOf(each).values().stream())
                        .toList());
        hosted = all;
    }

    private void checkSignatures(Class<?> owner, Stream<Signature> signatures, boolean isLocal) {
        Findings.report(
                owner,
                signatures
                        .filter(each -> !each.isSetter())
                        .flatMap(each -> SignatureCheck.problems(each, isLocal, isLocal ? codec : codec.plain()))
                        .sorted()
                        .toList());
    }

    private void checkParameter(Class<?> workflow, Class<?> parameter) {
        if (parameter == WorkflowContext.class) {
            return;
        }
        Activities activities = parameter.getAnnotation(Activities.class);
        if (activities == null) {
            throw new InvalidWorkflowException(
                    workflow,
                    "its constructor has a parameter of the type " + parameter.getSimpleName()
                            + ", whose calls would be repeated in each replay (expected: WorkflowContext and types with @Activities; move the calls into an activity)");
        } else if (activities.appId().isEmpty() && !localActivities.contains(parameter)) {
            throw new InvalidWorkflowException(
                    workflow,
                    "there is no bean for its activities " + parameter.getSimpleName()
                            + " (expected: a bean of that type, or an interface with the appId of another application)");
        }
        activityProxies.computeIfAbsent(parameter, type -> newActivityProxy(type, ActivityOptions.defaults()));
    }

    /** Null unless the object is a proxy that a constructor has got. */
    public @Nullable Object withOptions(Object activities, ActivityOptions options) {
        return activityProxies.entrySet().stream()
                .filter(entry -> entry.getValue() == activities)
                .map(entry -> newActivityProxy(entry.getKey(), options))
                .findAny()
                .orElse(null);
    }

    /** One for all workflows, since a call finds its own by the thread. */
    private Object newActivityProxy(Class<?> type, ActivityOptions options) {
        Map<String, ActivityMethod> byKey = activitiesOf(type);
        Map<Method, ActivityMethod> byMethod = new ConcurrentHashMap<>();
        boolean isLocal = localActivities.contains(type);
        return proxies.create(type, (proxy, method, arguments) -> {
            Flow flow = Flow.current();
            ActivityMethod activity = byMethod.computeIfAbsent(method, called -> byKey.get(Signature.keyOf(called)));
            if (activity == null) {
                throw flow.misuse("calls " + type.getSimpleName() + "." + method.getName()
                        + ", which is no activity (cure: make it public)");
            }
            return flow.call(activity, isLocal ? "" : activity.appId(), options, arguments);
        });
    }

    public WorkflowClass describe(Class<?> type) {
        return described.computeIfAbsent(type, absent -> new WorkflowClass(type, annotations));
    }

    /** By {@link Signature#keyOf}. */
    public Map<String, ActivityMethod> activitiesOf(Class<?> declaration) {
        return activityMethods.computeIfAbsent(declaration, absent -> ActivityMethod.allOf(declaration, annotations));
    }

    /** Null if the workflow has no queue. */
    public @Nullable QueueSettings queueOf(WorkflowClass type) {
        return queues.get(type.queue());
    }

    /** By the highest version of the class. Null if there is none, or if it has no queue. */
    public @Nullable QueueRoute queueRouteOf(WorkflowGeneration run) {
        WorkflowClass type = queues.isEmpty() ? null : find(run.name(), "");
        QueueSettings limits = type == null ? null : queueOf(type);
        return type == null || limits == null
                ? null
                : limits.route(type.queue(), run.start().getTagsMap());
    }

    public boolean hosts(String name) {
        return !versionsOf(name).isEmpty();
    }

    /** The highest first. */
    public List<WorkflowClass> versionsOf(String name) {
        return hosted.versionsOf(name);
    }

    /** @param version as in a history; empty for the highest */
    public @Nullable WorkflowClass find(String name, String version) {
        return hosted.find(name, version);
    }

    /** For a caller's class. An interface may name its parameters as it likes, so it gets the reader of a hosted method with the same types. */
    public SignatureReader readerOf(WorkflowClass type, WorkflowClass.Handler handler) {
        if (constructors.containsKey(type)) {
            return contracts.readerOf(handler);
        }
        List<WorkflowClass> versions = codec.isOwn(type.appId()) ? versionsOf(type.name()) : List.of();
        for (WorkflowClass each : versions) {
            WorkflowClass.Handler own =
                    handler.equals(type.runHandler()) ? each.runHandler() : each.handlerOfEvent(handler.name());
            if (own != null && own.kind() == handler.kind() && own.signature().hasTypesOf(handler.signature())) {
                return contracts.readerOf(own);
            }
        }
        return SignatureReader.undeclared(handler.signature());
    }

    /** Throws what the constructor throws. */
    public Object create(WorkflowClass type, WorkflowContext flow) throws Exception {
        Constructor<?> constructor = Objects.requireNonNull(constructors.get(type));
        try {
            return constructor.newInstance(Stream.of(constructor.getParameterTypes())
                    .map(parameter -> parameter == WorkflowContext.class ? flow : activityProxies.get(parameter))
                    .toArray());
        } catch (InvocationTargetException e) {
            throw Failures.thrownBy(e);
        }
    }

    /** For runs and their branches. */
    public Executor threads() {
        return threads;
    }

    /** The functions and handlers that have needed a thread of their own. */
    public Set<Object> waitingCode() {
        return waitingCode;
    }

    /** For the calls that workflows make. Their sizes are checked when they are sent, since a replay must not depend on a setting. */
    public Recorder recorder() {
        return recorder;
    }

    public WorkflowContracts contracts() {
        return contracts;
    }

    public Proxies proxies() {
        return proxies;
    }

    public Values codec() {
        return codec;
    }
}
