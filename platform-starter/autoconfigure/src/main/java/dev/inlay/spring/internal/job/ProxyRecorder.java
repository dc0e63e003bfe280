package dev.inlay.spring.internal.job;

import dev.inlay.internal.job.run.JobDefinition;
import dev.inlay.internal.job.run.TaskRecorder;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.job.TaskCall;
import dev.inlay.spring.internal.workflow.ClassProxies;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopConfigException;
import reactor.core.publisher.Mono;

/** Records the call of a task on a proxy without a target. Thread-safe. */
final class ProxyRecorder implements TaskRecorder {

    /** A method that tasks may call. */
    record Target(AnnotatedJob job, JobDefinition definition, TaskArguments arguments) {}

    /** What the function on this thread has called. */
    private static final ScopedValue<List<Recorded>> CALLS = ScopedValue.newInstance();

    private final Map<AnnotatedJob, Target> targets = new LinkedHashMap<>();
    private final TargetChoice choice;
    private final AbsentBeans absent;
    private final Map<Class<?>, Object> proxies = new ConcurrentHashMap<>();
    private final Set<List<Class<?>>> checked = ConcurrentHashMap.newKeySet();

    ProxyRecorder(List<Target> targets, TargetChoice choice, AbsentBeans absent) {
        this.choice = choice;
        this.absent = absent;
        for (Target target : targets) {
            this.targets.put(target.job(), target);
        }
    }

    @Override
    public void check(Class<?> type, Class<?> function) {
        List<Class<?>> pair = List.of(type, function);
        if (!checked.contains(pair)) {
            TaskCallCheck.check(type, function);
            checked.add(pair);
        }
    }

    @Override
    public boolean needsSearch(Class<?> type) {
        return !proxies.containsKey(type) && methodsOf(type).isEmpty();
    }

    @Override
    public void search(Class<?> type) {
        proxies.computeIfAbsent(type, this::createProxy);
    }

    /** Creates the proxy, which loads classes, before an event loop would. */
    void prepare(Class<?> type) {
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
            try {
                proxies.computeIfAbsent(type, this::createProxy);
            } catch (AopConfigException e) {
                LoggerFactory.getLogger(ProxyRecorder.class)
                        .debug("Tasks can name {} only by an interface", type.getName(), e);
            }
        }
    }

    @Override
    public <T> Recorded record(Class<T> type, TaskCall<T> call) {
        T proxy = type.cast(proxies.computeIfAbsent(type, this::createProxy));
        check(type, call.getClass());
        List<Recorded> calls = new ArrayList<>(1);
        try {
            ScopedValue.where(CALLS, calls).call(() -> {
                call.call(proxy);
                return calls;
            });
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalArgumentException("the function of the task has failed: " + ErrorMessages.of(e), e);
        }
        if (calls.size() != 1) {
            throw new IllegalArgumentException(
                    "the function of the task makes " + calls.size() + " calls of " + type.getSimpleName()
                            + " (expected: one call of a method with @Durable on its parameter, as in mails -> mails.send(id))");
        }
        return calls.get(0);
    }

    private List<AnnotatedJob> methodsOf(Class<?> type) {
        return targets.keySet().stream()
                .filter(method -> type.isAssignableFrom(method.beanClass()))
                .toList();
    }

    private Object createProxy(Class<?> type) {
        List<AnnotatedJob> candidates = methodsOf(type);
        Function<Method, Target> select = candidates.isEmpty()
                ? absent.targetsOf(type)
                : called -> Objects.requireNonNull(targets.get(choice.select(type, called, candidates)));
        if (Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
            throw new IllegalArgumentException(
                    type.getSimpleName()
                            + " is final or sealed, so no proxy can record its calls (cure: remove that modifier, or name an interface of the bean; in Kotlin, use the compiler plugin kotlin-spring)");
        }
        Map<Method, Target> found = new ConcurrentHashMap<>();
        return new ClassProxies(type.getClassLoader()).create(type, (proxy, method, arguments) -> {
            List<Recorded> calls = CALLS.orElseThrow(() -> new IllegalStateException(
                    "the proxy of a task was called outside of the function that has got it"));
            Target target = found.computeIfAbsent(method, select);
            calls.add(new Recorded(target.definition(), target.arguments().write(arguments)));
            return method.getReturnType() == Mono.class ? Mono.empty() : TaskArguments.zeroOf(method.getReturnType());
        });
    }
}
